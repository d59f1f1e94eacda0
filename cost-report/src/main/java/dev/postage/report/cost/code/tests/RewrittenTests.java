package dev.postage.report.cost.code.tests;

import dev.postage.report.cost.code.changes.ProjectCode;
import dev.postage.report.cost.code.classes.CompiledClass;
import dev.postage.report.cost.code.classes.MethodCode;
import dev.postage.report.cost.code.classes.MethodDigester;
import dev.postage.report.runs.MethodKey;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.objectweb.asm.tree.MethodInsnNode;

/**
 * Finds the tests that were renamed and edited at once. The old version of such a test will run on the new code, and a
 * deleted one must not. So the new test must be in the same class, and make every call of the old one that could have
 * an effect.
 */
public final class RewrittenTests {
    /** The classes whose methods only assert, stub, or work on plain values. */
    private static final Pattern HARMLESS =
            Pattern.compile("(org/(junit|testng|assertj|hamcrest|mockito)|junit|com/google/common/truth"
                    + "|kotlin/(test|jvm)|io/(kotest|mockk))/.*"
                    + "|java/(util/(stream/|function/)?|time/|math/)[\\w$]+"
                    + "|java/lang/(String(Builder)?|Object|Boolean|Character|Byte|Short|Integer|Long|Float|Double)");

    private RewrittenTests() {}

    /** The successor of each test that has one. All are named like {@code shop.TillTest.adds()V}. */
    public static Map<String, String> match(TestCodeUse base, Set<String> gone, ProjectCode now, Set<String> added) {
        Map<String, String> successors = new HashMap<>();
        if (gone.isEmpty() || added.isEmpty()) {
            return successors;
        }
        Map<String, Set<String>> calls = callsByMethod(now);
        calls.keySet().retainAll(added);
        Set<String> harmless = harmlessCalls(now);
        for (String old : gone) {
            Set<String> needed = new HashSet<>(base.calls().getOrDefault(old, Set.of()));
            needed.removeAll(harmless);
            calls.keySet().stream()
                    .filter(test -> !needed.isEmpty() && classOf(test).equals(classOf(old)))
                    .filter(test ->
                            !successors.containsValue(test) && calls.get(test).containsAll(needed))
                    .min(Comparator.comparingInt(test -> calls.get(test).size()))
                    .ifPresent(test -> successors.put(old, test));
        }
        return successors;
    }

    /** The {@linkplain MethodCode#calls() tokens} of what each test method calls, also in its lambdas. */
    static Map<String, Set<String>> callsByMethod(ProjectCode code) {
        List<MethodCode> tests =
                code.methods().stream().filter(MethodCode::ofTests).toList();
        Map<MethodKey, MethodKey> owners = code.files()
                .owners(tests.stream()
                        .map(MethodCode::key)
                        .filter(key -> key.name().contains("lambda$"))
                        .toList());
        Map<String, Set<String>> calls = new TreeMap<>();
        for (MethodCode method : tests) {
            MethodKey key = owners.getOrDefault(method.key(), method.key());
            calls.computeIfAbsent(key.className() + "." + key.name() + key.descriptor(), any -> new TreeSet<>())
                    .addAll(method.calls());
        }
        return calls;
    }

    /** A token is only a digest, so a call is known to be harmless if any of today's tests still makes it. */
    private static Set<String> harmlessCalls(ProjectCode code) {
        return code.files().loaded().stream()
                .filter(CompiledClass::ofTests)
                .flatMap(type -> type.parse().methods.stream())
                .flatMap(method -> Stream.of(method.instructions.toArray()))
                .filter(MethodInsnNode.class::isInstance)
                .map(MethodInsnNode.class::cast)
                .filter(call -> HARMLESS.matcher(call.owner).matches())
                .map(call -> MethodDigester.tokenOfCall(new MethodKey(call.owner, call.name, call.desc)))
                .collect(Collectors.toSet());
    }

    private static String classOf(String test) {
        return test.substring(0, test.lastIndexOf('.'));
    }
}
