package dev.postage.report.code.tests;

import dev.postage.report.code.classes.ClassIndex;
import dev.postage.report.code.classes.CompiledClass;
import dev.postage.report.code.classes.GeneratedMethods;
import dev.postage.report.code.classes.MethodCode;
import dev.postage.report.code.tests.TestFragment.Member;
import dev.postage.report.runs.MethodKey;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.AnnotationNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;

/**
 * Finds the test code that a test depends on. It reads the class files, because set-up and providers run outside the test, and what ran
 * also depends on the order of tests. Each statement of the set-up belongs to the fields that it prepares, so that a test does not depend on
 * the fixtures of its neighbours. Not thread-safe.
 */
public final class TestCode {
    private static final Pattern SET_UP = Pattern.compile("/Before\\w*;");
    private static final Pattern PARAMETERS = Pattern.compile("\\$Parameters;|/DataPoints?;");
    private static final Pattern PROVIDER = Pattern.compile("/(DataProvider|Provide);");
    private static final Pattern NAMES_PROVIDER =
            Pattern.compile("(Method|Field|Arguments)Sources?;|testng/annotations/Test;|/ForAll;");
    private static final Pattern LISTS_VALUES = Pattern.compile("/(Csv|Value|Enum)Sources?;");
    private static final Pattern HERE = Pattern.compile("^(file:)?(\\./)?");
    private static final Pattern STEP = Pattern.compile("^Lio/cucumber/java/\\w+/");

    /** Follows the name of a test, and stands for the sources of its arguments. */
    private static final String ARGUMENTS = "<arguments>";

    private final Map<Member, List<TestFragment>> fragments = new HashMap<>();
    private final ClassIndex index;
    private final Map<MethodKey, Set<String>> steps = new HashMap<>();

    /** Indexes those of the classes that belong to tests. */
    public TestCode(Collection<CompiledClass> classes) {
        List<CompiledClass> tests =
                classes.stream().filter(CompiledClass::ofTests).toList();
        index = ClassIndex.of(tests.stream().map(CompiledClass::file));
        tests.forEach(this::add);
    }

    /** The first part of each of its string constants, if that were a relative path. */
    public Set<String> topFolders() {
        return fragments.values().stream()
                .flatMap(List::stream)
                .distinct()
                .flatMap(fragment -> fragment.texts.stream())
                .map(text -> HERE.matcher(text).replaceFirst("").split("/", 2)[0])
                .collect(Collectors.toSet());
    }

    /** The test, its helpers and its set-up. */
    Set<TestFragment> usedBy(MethodKey test) {
        return reach(test.className(), test.name() + test.descriptor(), TestFragment.SHARED);
    }

    /** The annotations and the providers that make its arguments. */
    Set<TestFragment> argumentsOf(MethodKey test) {
        return reach(test.className(), test.name() + ARGUMENTS, TestFragment.PARAMETERS);
    }

    /** The expressions of a Cucumber step definition; none for any other test. */
    Set<String> stepsOf(MethodKey test) {
        return steps.getOrDefault(test, Set.of());
    }

    private Set<TestFragment> reach(String testClass, String own, String shared) {
        Set<TestFragment> reached = new HashSet<>();
        Set<Member> seen = new HashSet<>();
        Deque<Member> open = new ArrayDeque<>(List.of(new Member(testClass, own), new Member(testClass, shared)));
        while (!open.isEmpty()) {
            Member member = open.remove();
            String type = member.className().replace('.', '/');
            if (index.has(type) && seen.add(member)) {
                List<TestFragment> found = fragments.getOrDefault(member, List.of());
                reached.addAll(found);
                found.forEach(fragment -> open.addAll(fragment.uses));
                if (found.isEmpty() || member.name().equals(shared)) {
                    scopesAround(type).forEach(parent -> open.add(new Member(parent, member.name())));
                }
                if (seen.contains(new Member(member.className(), shared)) && GeneratedMethods.isChosen(member.name())) {
                    // the test's class may override what its base class calls
                    open.add(new Member(testClass, member.name()));
                }
            }
        }
        return reached;
    }

    /** The supertypes and the enclosing class, in which a member of a class may be declared too. */
    private Stream<String> scopesAround(String type) {
        return Stream.concat(
                index.parentsOf(type).stream(), Stream.of(type.substring(0, Math.max(0, type.lastIndexOf('$')))));
    }

    private void add(CompiledClass file) {
        ClassNode type = file.parse();
        fragment(type, TestFragment.SHARED).addValue(type.visibleAnnotations);
        type.fields.forEach(field -> fragment(type, field.name).addValue(field.visibleAnnotations));
        for (int i = 0; i < type.methods.size(); i++) {
            MethodNode method = type.methods.get(i);
            addMethod(type, method, file.methods().get(i));
            addArguments(type, method);
            if (method.name.matches("<(cl)?init>|setUp")
                    || !annotations(method, SET_UP).isEmpty()) {
                statements(method).forEach(statement -> addSetUp(type, statement));
            }
        }
    }

    private void addMethod(ClassNode type, MethodNode method, MethodCode code) {
        TestFragment body = fragment(type, method.name);
        body.addValue(method.visibleAnnotations);
        method.instructions.forEach(body::add);
        body.method = Optional.of(code);
        steps.put(code.key(), read(annotations(method, STEP)).texts);
        file(new Member(type.name, method.name + method.desc), body);
        if (method.desc.startsWith("()")) {
            file(new Member(type.name, method.name + "()"), body);
        }
        file(new Member(type.name, TestFragment.ALL), body);
        if (!annotations(method, PARAMETERS).isEmpty()) {
            file(new Member(type.name, TestFragment.PARAMETERS), body);
        }
        read(annotations(method, PROVIDER)).texts.forEach(alias -> file(new Member(type.name, alias), body));
    }

    private void addArguments(ClassNode type, MethodNode test) {
        List<AnnotationNode> sources = annotations(test, NAMES_PROVIDER);
        List<AnnotationNode> values = annotations(test, LISTS_VALUES);
        if (test.desc.startsWith("()") || (sources.isEmpty() && values.isEmpty())) {
            return;
        }
        TestFragment arguments = fragment(type, test.name + ARGUMENTS);
        arguments.addValue(values);
        arguments.uses.addAll(read(sources).uses);
        for (String provider : read(sources).texts) {
            String[] names = provider.replaceFirst("\\(.*", "").split("#", 2);
            arguments.uses.add(new Member(names.length == 1 ? type.name : names[0], names[names.length - 1]));
        }
        if (sources.stream().anyMatch(source -> source.values == null && source.desc.endsWith("Source;"))) {
            // by default, the provider is the overload without parameters
            arguments.uses.add(new Member(type.name, test.name + (hasField(type, test.name) ? "" : "()")));
        }
    }

    private static boolean hasField(ClassNode type, String name) {
        return type.fields.stream().anyMatch(field -> field.name.equals(name));
    }

    /** From the first local variable on, the statements depend on each other, and so count as one. */
    private static List<List<AbstractInsnNode>> statements(MethodNode method) {
        List<List<AbstractInsnNode>> statements = new ArrayList<>(List.of(new ArrayList<>()));
        boolean independent = true;
        for (AbstractInsnNode instruction : method.instructions) {
            statements.getLast().add(instruction);
            independent &= instruction.getOpcode() < Opcodes.ISTORE || instruction.getOpcode() > Opcodes.ASTORE;
            if (independent && endsStatement(instruction)) {
                statements.add(new ArrayList<>());
            }
        }
        return statements;
    }

    private static boolean endsStatement(AbstractInsnNode instruction) {
        return assigns(instruction)
                || (instruction instanceof MethodInsnNode call
                        && !call.name.equals("<init>")
                        && !call.name.matches("requireNonNull|checkNotNull.*")
                        && (call.desc.endsWith("V")
                                || (call.getNext() != null && call.getNext().getOpcode() == Opcodes.POP)));
    }

    private static boolean assigns(AbstractInsnNode instruction) {
        return instruction.getOpcode() == Opcodes.PUTFIELD || instruction.getOpcode() == Opcodes.PUTSTATIC;
    }

    private void addSetUp(ClassNode type, List<AbstractInsnNode> statement) {
        TestFragment fragment = new TestFragment();
        statement.forEach(fragment::add);
        // the statements of the superclass's constructor are filed on their own
        fragment.uses.remove(new Member(String.valueOf(type.superName), "<init>"));
        boolean assignment = !statement.isEmpty() && assigns(statement.getLast());
        List<Member> prepared = statement.stream()
                .filter(each -> each instanceof FieldInsnNode field
                        && field.owner.equals(type.name)
                        && (!assignment || assigns(each)))
                .map(field -> new Member(type.name, ((FieldInsnNode) field).name))
                .toList();
        (prepared.isEmpty() ? List.of(new Member(type.name, TestFragment.SHARED)) : prepared)
                .forEach(member -> file(member, fragment));
    }

    /** The annotations on a method or its parameters whose descriptors match. */
    private static List<AnnotationNode> annotations(MethodNode method, Pattern descriptor) {
        return Stream.concat(
                        Stream.ofNullable(method.visibleAnnotations),
                        Stream.ofNullable(method.visibleParameterAnnotations)
                                .flatMap(Arrays::stream)
                                .flatMap(Stream::ofNullable))
                .flatMap(List::stream)
                .filter(annotation -> descriptor.matcher(annotation.desc).find())
                .toList();
    }

    private static TestFragment read(List<AnnotationNode> annotations) {
        TestFragment fragment = new TestFragment();
        fragment.addValue(annotations);
        return fragment;
    }

    private TestFragment fragment(ClassNode type, String name) {
        TestFragment fragment = new TestFragment();
        file(new Member(type.name, name), fragment);
        return fragment;
    }

    private void file(Member member, TestFragment fragment) {
        fragments.computeIfAbsent(member, _ -> new ArrayList<>()).add(fragment);
    }
}
