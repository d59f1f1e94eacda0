package dev.postage.report.code.loops;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.code.classes.ClassIndex;
import dev.postage.report.code.classes.MainCode;
import dev.postage.report.code.loops.LibraryApi.Effect;
import dev.postage.report.code.loops.LibraryApi.Row;
import dev.postage.report.sample.LibraryJars;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.MethodNode;

/** Checks {@code library-api.txt} against the class files of the libraries and the JDK. */
final class LibraryApiTest {
    private static final String SPRING_DATA = "org/springframework/data/repository/";
    private static final MainCode NO_CODE = new MainCode(Stream.empty());

    /** The newest releases no longer have these, but Hibernate 6, Spring 6 and MyBatis-Plus 3.5.12 do. */
    private static final Set<String> REMOVED = Set.of(
            "com/baomidou/*/BaseMapper deleteBatchIds",
            "jakarta/persistence/EntityManager buildLockRequest",
            "jakarta/persistence/EntityManager save",
            "jakarta/persistence/EntityManager saveOrUpdate",
            "jakarta/persistence/Query toMemento",
            "org/hibernate/*LoadAccess compoundValue",
            "org/springframework/web/reactive/function/client/WebClient$Request*Spec context",
            "org/springframework/web/reactive/function/client/WebClient$Request*Spec syncBody");

    private static final List<FileSystem> JARS = new ArrayList<>();
    private static final Map<String, Path> FILES = new TreeMap<>();
    private static final Map<String, List<ClassNode>> BY_GLOB = new HashMap<>();
    private static final ClassIndex INDEX = ClassIndex.of(List.of(), LibraryApiTest::read);

    @BeforeAll
    static void listClasses() throws IOException {
        for (Path jar : LibraryJars.all()) {
            FileSystem content = FileSystems.newFileSystem(jar);
            JARS.add(content);
            listClassesIn(content.getPath("/"));
        }
        for (String module : List.of("java.base", "java.sql", "java.net.http")) {
            listClassesIn(Path.of(URI.create("jrt:/" + module)));
        }
    }

    @AfterAll
    static void closeJars() throws IOException {
        for (FileSystem jar : JARS) {
            jar.close();
        }
    }

    @Test
    void everyRowNamesRealTypesAndMembers() {
        Set<String> unreal = new TreeSet<>();
        for (Row row : LibraryApi.ROWS) {
            row.types().stream().filter(type -> typesOf(row, type).isEmpty()).forEach(unreal::add);
            Set<String> real = row.types().stream()
                    .flatMap(type -> typesOf(row, type).stream())
                    .flatMap(type -> hasAnnotations(row) ? namesOfAnnotation(type) : namesOfMethods(type))
                    .collect(Collectors.toSet());
            for (String member : row.members()) {
                List<String> glob = List.of(member.replaceFirst("=.*", "=)"));
                if (real.stream().noneMatch(name -> LibraryApi.matches(glob, name))) {
                    unreal.add(row.types().get(0) + " " + member);
                }
            }
        }
        assertThat(unreal).isEqualTo(REMOVED);
    }

    @Test
    void everyPublicMethodOfATypeThatUsesDataHasAnEffect() {
        Set<String> missing = new TreeSet<>();
        for (ClassNode type : typesThatUseData()) {
            methodsOf(type)
                    .filter(method -> effectOf(type, method).isEmpty())
                    .forEach(method -> missing.add(type.name + " " + method.name));
        }
        assertThat(missing).isEmpty();
    }

    // Postage has no jars when it compares, so it cannot see that one type of a library extends another.
    @Test
    void aLibrarysOwnInterfacesKeepTheEffectsThatTheyInherit() {
        Set<String> names = typesThatUseData().stream().map(type -> type.name).collect(Collectors.toSet());
        Pattern skipped = Pattern.compile("(java|sun|jdk|kotlin|com/(google|sun))/.*|.*/(spi|internal|impl|sqm)/.*");
        Map<String, List<MethodNode>> dataMethods = new HashMap<>();
        Set<String> missing = new TreeSet<>();
        for (String name : FILES.keySet()) {
            if (skipped.matcher(name).matches()) {
                continue;
            }
            ClassNode type = INDEX.find(name).orElseThrow();
            if (!isPublic(type.access) || (type.access & Opcodes.ACC_INTERFACE) == 0) {
                continue;
            }
            for (ClassNode parent : INDEX.lineage(name)
                    .filter(each -> names.contains(each.name) && !each.name.equals(name))
                    .toList()) {
                dataMethods.computeIfAbsent(parent.name, _ -> methodsThatUseData(parent)).stream()
                        .filter(method -> effectOf(type, method)
                                .filter(LibraryApiTest::usesData)
                                .isEmpty())
                        .forEach(method -> missing.add(name + " " + method.name));
            }
        }
        assertThat(missing).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "org/apache/ibatis/annotations/*",
                "org/jdbi/v3/sqlobject/statement/*",
                "org/springframework/data/*/repository/*Query",
                "org/springframework/web/bind/annotation/*Mapping",
                "org/springframework/web/service/annotation/*"
            })
    void everyAnnotationOfAStatementOrRequestHasAnEffect(String glob) {
        assertThat(publicTypes(glob))
                .filteredOn(type -> (type.access & Opcodes.ACC_ANNOTATION) != 0)
                .map(type -> type.name)
                // this one only marks the others
                .filteredOn(name -> !name.endsWith("/Mapping"))
                .isNotEmpty()
                .allSatisfy(name -> assertThat(LibraryApi.effectsOf(packageOf(name), "@" + simple(name), List.of()))
                        .isNotEmpty());
    }

    @Test
    void knowsEveryPrefixOfADerivedQuery() {
        assertThat(derivedPrefixes("QUERY|COUNT|EXISTS").map(LibraryApiTest::effectOfDerived))
                .containsOnly(Effect.QUERY);
        assertThat(derivedPrefixes("DELETE").map(LibraryApiTest::effectOfDerived))
                .containsOnly(Effect.WRITE);
    }

    private static Effect effectOfDerived(String prefix) {
        return LibraryApi.effectsOf(SPRING_DATA + "Repository", prefix + "ByName", List.of())
                .findFirst()
                .orElse(Effect.NOTHING);
    }

    private static Stream<String> derivedPrefixes(String kinds) {
        return INDEX.find(SPRING_DATA + "query/parser/PartTree").orElseThrow().fields.stream()
                .filter(field -> field.name.matches("(" + kinds + ")_PATTERN"))
                .flatMap(field -> Stream.of(field.value.toString().split("\\|", 0)));
    }

    private static List<ClassNode> typesThatUseData() {
        return LibraryApi.ROWS.stream()
                .filter(row -> usesData(row.effect()) && !hasAnnotations(row))
                .flatMap(row -> row.types().stream().flatMap(type -> typesOf(row, type).stream()))
                .distinct()
                .toList();
    }

    private static boolean usesData(Effect effect) {
        return effect.compareTo(Effect.REQUEST) <= 0;
    }

    private static List<MethodNode> methodsThatUseData(ClassNode type) {
        return methodsOf(type)
                .filter(method ->
                        effectOf(type, method).filter(LibraryApiTest::usesData).isPresent())
                .toList();
    }

    private static Optional<Effect> effectOf(ClassNode type, MethodNode method) {
        return LibraryApi.effectOf(NO_CODE, new MainCode.Target(type.name, method.name, method.desc));
    }

    private static boolean hasAnnotations(Row row) {
        return row.members().get(0).startsWith("@");
    }

    private static List<ClassNode> typesOf(Row row, String glob) {
        return publicTypes(hasAnnotations(row) ? glob + "/*" : glob).stream()
                .filter(type -> hasAnnotations(row) == ((type.access & Opcodes.ACC_ANNOTATION) != 0))
                .toList();
    }

    private static List<ClassNode> publicTypes(String glob) {
        String start = glob.replaceFirst("\\*.*", "");
        return BY_GLOB.computeIfAbsent(
                glob,
                any -> FILES.keySet().stream()
                        .filter(name -> name.startsWith(start) && LibraryApi.matches(List.of(glob), name))
                        .map(name -> INDEX.find(name).orElseThrow())
                        .filter(type -> isPublic(type.access))
                        .toList());
    }

    private static Stream<String> namesOfAnnotation(ClassNode type) {
        String name = "@" + simple(type.name);
        return Stream.concat(Stream.of(name), type.methods.stream().map(element -> name + "(" + element.name + "=)"));
    }

    private static Stream<String> namesOfMethods(ClassNode type) {
        List<String> names = new ArrayList<>();
        for (MethodNode method : methodsOf(type).toList()) {
            names.add(method.name);
            Type[] parameters = Type.getArgumentTypes(method.desc);
            if (parameters.length == 0) {
                names.add(method.name + "()");
            }
            for (Type parameter : parameters) {
                names.add(method.name + "(" + simple(parameter.getInternalName()) + ")");
            }
        }
        if (type.name.equals(SPRING_DATA + "Repository")) {
            derivedPrefixes("QUERY|COUNT|EXISTS|DELETE").forEach(names::add);
        }
        return names.stream();
    }

    private static Stream<MethodNode> methodsOf(ClassNode type) {
        return INDEX.lineage(type.name)
                .flatMap(each -> each.methods.stream())
                .filter(method -> isPublic(method.access) && (method.access & Opcodes.ACC_SYNTHETIC) == 0)
                .filter(method -> !method.name.matches("<init>|equals|hashCode|toString|getClass|wait|notify.*"));
    }

    private static boolean isPublic(int access) {
        return (access & Opcodes.ACC_PUBLIC) != 0;
    }

    private static String simple(String name) {
        return name.substring(name.lastIndexOf('/') + 1);
    }

    private static String packageOf(String name) {
        return name.substring(0, name.lastIndexOf('/'));
    }

    private static void listClassesIn(Path root) throws IOException {
        try (Stream<Path> files = Files.walk(root)) {
            for (Path file : files.toList()) {
                String name = root.relativize(file).toString();
                if (name.endsWith(".class") && !name.contains("-")) {
                    FILES.put(name.substring(0, name.length() - ".class".length()), file);
                }
            }
        }
    }

    private static Optional<byte[]> read(String type) {
        try {
            return FILES.containsKey(type) ? Optional.of(Files.readAllBytes(FILES.get(type))) : Optional.empty();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
