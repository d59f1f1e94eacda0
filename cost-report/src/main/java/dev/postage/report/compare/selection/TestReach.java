package dev.postage.report.compare.selection;

import dev.postage.report.code.classes.CompiledClass;
import dev.postage.report.cost.suite.SuiteCost;
import dev.postage.report.cost.suite.TestCost;
import dev.postage.report.runs.Counts;
import dev.postage.report.runs.MethodKey;
import dev.postage.report.runs.SourceNames;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Which methods each test class of a commit has run. A test that runs no changed method at that commit takes the same
 * path after the change, so this names all the tests that a change can reach by running in them.
 *
 * @param methods a table of {@linkplain #nameOf names}
 * @param outside the methods that have also run as one-time work, or for no test
 * @param code by the stable name of the class, for the main code and the tests
 */
public record TestReach(
        List<TestClass> classes, List<String> methods, Set<String> outside, Map<String, ClassOutline> code) {
    /** Before any test has run. */
    public static final TestReach NONE = new TestReach(List.of(), List.of(), Set.of(), Map.of());

    /** Counting this many takes longer than a second start of the build tool, with its compilation. */
    private static final long WORTH_SELECTING = 10_000_000_000L;

    /**
     * A top-level class with tests.
     *
     * @param instructions those of its rows, with their scaffolding
     * @param methods positions in the table
     * @param complete false if one of its tests has failed or lost its counts, and so may reach more
     */
    public record TestClass(String module, String name, long instructions, List<Integer> methods, boolean complete) {}

    /** The stable name of a method, as in {@code shop.Till#add(I)V}. */
    public static String nameOf(MethodKey method) {
        MethodKey stable = SourceNames.stable(method);
        return stable.className() + "#" + stable.name() + stable.descriptor();
    }

    /**
     * Whether a selection from these suites can save time, and hides nothing that only other tests show. An endpoint
     * belongs to no class, and any test may show that a call in a new loop reads a database.
     */
    public static boolean isUsefulFor(Collection<SuiteCost> suites) {
        long instructions = 0;
        for (SuiteCost suite : suites) {
            if (!suite.calls().reads().paths().isEmpty()
                    || suite.tests().stream()
                            .anyMatch(row -> row.method().className().isEmpty())) {
                return false;
            }
            instructions += instructionsOf(suite.tests());
        }
        return instructions >= WORTH_SELECTING;
    }

    private static long instructionsOf(List<TestCost> rows) {
        return rows.stream()
                .mapToLong(row -> row.withScaffolding().ownInAllRuns().instructions())
                .sum();
    }

    /**
     * The same knowledge for another commit, at which some or all test classes have run.
     *
     * @param suites by module
     * @param built all classes of that commit
     * @param incomplete the top-level classes of the tests that have failed or lost their counts
     */
    public TestReach updatedBy(Map<String, SuiteCost> suites, List<CompiledClass> built, Set<String> incomplete) {
        Map<String, ClassOutline> outlines = ClassOutline.of(built);
        Map<String, Integer> table = new LinkedHashMap<>();
        methods.forEach(name -> table.put(name, table.size()));
        List<TestClass> all = new ArrayList<>(classes);
        all.removeIf(type -> !outlines.containsKey(type.name()) && code.containsKey(type.name()));
        Set<String> allOutside = new TreeSet<>(outside);
        suites.forEach((module, suite) -> {
            Map<String, List<TestCost>> rows = suite.tests().stream()
                    .collect(Collectors.groupingBy(
                            row -> CompiledClass.topLevel(row.method().className()),
                            TreeMap::new,
                            Collectors.toList()));
            all.removeIf(type -> type.module().equals(module) && rows.containsKey(type.name()));
            rows.forEach((name, own) -> all.add(new TestClass(
                    module, name, instructionsOf(own), positions(own, table), !incomplete.contains(name))));
            allOutside.addAll(ranOutside(suite));
        });
        // a test that did not run may now do what a deleted or edited one did first, such as filling a cache
        Set<String> orphans = methodsOf(classes);
        List<String> names = List.copyOf(table.keySet());
        all.forEach(type -> type.methods().forEach(position -> orphans.remove(names.get(position))));
        allOutside.addAll(orphans);
        allOutside.removeIf(method -> !outlines.containsKey(method.substring(0, method.indexOf('#'))));
        for (String name : incomplete) {
            if (all.stream().noneMatch(type -> type.name().equals(name))) {
                all.add(new TestClass("", name, 0, List.of(), /* complete= */ false));
            }
        }
        return new TestReach(all, names, allOutside, outlines);
    }

    private static List<Integer> positions(List<TestCost> rows, Map<String, Integer> table) {
        Set<Integer> positions = new TreeSet<>();
        for (MethodKey method : SuiteCost.methodCosts(rows).keySet()) {
            table.putIfAbsent(nameOf(method), table.size());
            positions.add(table.get(nameOf(method)));
        }
        return List.copyOf(positions);
    }

    private static List<String> ranOutside(SuiteCost suite) {
        Map<MethodKey, Counts> inRows = suite.methodCosts();
        return suite.code().executed().entrySet().stream()
                .filter(method -> method.getValue()
                        > inRows.getOrDefault(method.getKey(), Counts.ZERO).instructions())
                .map(method -> nameOf(method.getKey()))
                .toList();
    }

    /** The test classes that have run any such method. */
    List<TestClass> running(Predicate<String> method) {
        BitSet wanted = new BitSet();
        for (int position = 0; position < methods.size(); position++) {
            wanted.set(position, method.test(methods.get(position)));
        }
        return classes.stream()
                .filter(type -> type.methods().stream().anyMatch(wanted::get))
                .toList();
    }

    Set<String> methodsOf(List<TestClass> some) {
        return some.stream()
                .flatMap(type -> type.methods().stream())
                .map(methods::get)
                .collect(Collectors.toCollection(HashSet::new));
    }
}
