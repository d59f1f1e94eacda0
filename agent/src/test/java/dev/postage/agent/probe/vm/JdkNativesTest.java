package dev.postage.agent.probe.vm;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.agent.it.TestJdk;
import java.io.IOException;
import java.net.URI;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import net.bytebuddy.jar.asm.ClassReader;
import net.bytebuddy.jar.asm.ClassVisitor;
import net.bytebuddy.jar.asm.MethodVisitor;
import net.bytebuddy.jar.asm.Opcodes;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Compares the list of the JDK's natives with the class files of each supported release. */
@Tag("ci")
class JdkNativesTest {
    private static final List<String> MODULES = List.of(
            "java.base",
            "java.instrument",
            "java.management",
            "java.prefs",
            "java.rmi",
            "jdk.jfr",
            "jdk.management",
            "jdk.net");

    /** Rarely loaded classes whose natives are called through a supertype that has other implementations. */
    private static final Set<String> UNCOUNTABLE = Set.of(
            "java/net/PlainDatagramSocketImpl",
            "java/net/PlainSocketImpl",
            "sun/management/HotspotThread",
            "sun/rmi/log/ReliableLog$LogFile");

    private static final int METHOD_REFERENCE = 10;
    private static final String UNSAFE = "jdk/internal/misc/Unsafe";

    private final Set<Member> natives = new HashSet<>();
    private final Set<Member> privateNatives = new HashSet<>();
    private final Set<Member> calledFromOutside = new HashSet<>();
    private final Set<String> uncountable = new TreeSet<>();
    private final List<Member> wronglyNative = new ArrayList<>();

    @ParameterizedTest(name = "JDK {0}")
    @MethodSource("releases")
    void coversEveryNativeThatAnotherClassCanCall(int release) throws IOException {
        Map<String, String> home =
                Map.of("java.home", TestJdk.of(release).home().toString());
        try (FileSystem image = FileSystems.newFileSystem(URI.create("jrt:/"), home)) {
            for (String module : MODULES) {
                readModule(image.getPath("modules", module));
            }
        }

        assertThat(privateNatives).hasSizeGreaterThan(300);
        assertThat(wronglyNative).as("counted without a check, but not native").isEmpty();
        assertThat(uncountable).as("classes with unlisted natives").isSubsetOf(UNCOUNTABLE);
        assertThat(privateNatives.stream().filter(calledFromOutside::contains))
                .as("private natives that a nestmate calls")
                .allMatch(method -> JdkNatives.isSuspect(method.owner(), method.name(), true));
    }

    /** A method with bytecode would be counted as the program's own work. */
    @ParameterizedTest(name = "JDK {0}")
    @MethodSource("releases")
    void countersCallOnlyTheNativesOfUnsafe(int release) throws IOException {
        readModule(Path.of("target/classes/dev/postage/agent/boot"));
        Map<String, String> home =
                Map.of("java.home", TestJdk.of(release).home().toString());
        try (FileSystem image = FileSystems.newFileSystem(URI.create("jrt:/"), home)) {
            readMethods(new ClassReader(Files.readAllBytes(image.getPath("modules/java.base", UNSAFE + ".class"))));
        }

        assertThat(calledFromOutside)
                .filteredOn(method -> method.owner().equals(UNSAFE) && !natives.contains(method))
                .map(Member::name)
                .as("methods with bytecode, which must only run during start-up or while muted")
                .containsOnly(
                        "getUnsafe",
                        "objectFieldOffset",
                        "ensureClassInitialized",
                        "shouldBeInitialized",
                        "getAddress");
    }

    static IntStream releases() {
        return IntStream.of(17, 21, 25, TestJdk.tested().feature()).distinct();
    }

    private void readModule(Path module) throws IOException {
        try (Stream<Path> files = Files.walk(module)) {
            for (Path file :
                    files.filter(path -> path.toString().endsWith(".class")).toList()) {
                ClassReader reader = new ClassReader(Files.readAllBytes(file));
                LoadedNatives loaded = new LoadedNatives();
                loaded.inspect(reader.getClassName(), reader);
                if (!loaded.problem().isEmpty()) {
                    uncountable.add(reader.getClassName());
                }
                readMethods(reader);
                readCalls(reader);
            }
        }
    }

    private void readMethods(ClassReader reader) {
        ClassVisitor methods = new ClassVisitor(Opcodes.ASM9) {
            @Override
            public MethodVisitor visitMethod(
                    int access, String name, String descriptor, String signature, String[] thrown) {
                Member method = new Member(reader.getClassName(), name, descriptor);
                boolean isNative = (access & Opcodes.ACC_NATIVE) != 0;
                if (isNative) {
                    natives.add(method);
                }
                if (isNative && (access & Opcodes.ACC_PRIVATE) != 0) {
                    privateNatives.add(method);
                } else if (!isNative && JdkNatives.isAlwaysNative(method.owner(), name, descriptor)) {
                    wronglyNative.add(method);
                }
                return null;
            }
        };
        reader.accept(methods, ClassReader.SKIP_CODE);
    }

    private void readCalls(ClassReader reader) {
        char[] buffer = new char[reader.getMaxStringLength()];
        for (int i = 1; i < reader.getItemCount(); i++) {
            int offset = reader.getItem(i);
            if (offset > 0
                    && reader.readByte(offset - 1) == METHOD_REFERENCE
                    && !reader.readClass(offset, buffer).equals(reader.getClassName())) {
                int nameAndType = reader.getItem(reader.readUnsignedShort(offset + 2));
                calledFromOutside.add(new Member(
                        reader.readClass(offset, buffer),
                        reader.readUTF8(nameAndType, buffer),
                        reader.readUTF8(nameAndType + 2, buffer)));
            }
        }
    }

    private record Member(String owner, String name, String descriptor) {}
}
