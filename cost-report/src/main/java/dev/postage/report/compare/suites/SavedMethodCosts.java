package dev.postage.report.compare.suites;

import dev.postage.agent.counts.InclusiveCost;
import dev.postage.agent.counts.MethodName;
import dev.postage.agent.counts.SourceSite;
import dev.postage.report.code.changes.Edits;
import dev.postage.report.code.classes.MethodCode;
import dev.postage.report.cost.methods.MethodCost;
import dev.postage.report.cost.methods.MethodWorkload;
import dev.postage.report.cost.suite.SuiteCost;
import dev.postage.report.cost.suite.TestCost;
import dev.postage.report.runs.Counts;
import dev.postage.report.runs.MethodKey;
import dev.postage.report.runs.SourceNames;
import dev.postage.report.verdict.JudgedSuite;
import dev.postage.report.verdict.cause.BaseCommit;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What each method cost in each test of a commit. Nobody knows yet which methods and tests the next change will edit, so
 * there can be millions of entries, and they stay text until they are needed.
 *
 * @param rows by module and row: its number of runs, and then an entry for each method and library that it ran,
 *     separated by spaces
 * @param background by module, the same for its other threads
 */
public record SavedMethodCosts(
        List<MethodKey> methods, Map<String, Map<String, String>> rows, Map<String, String> background) {
    private static final List<String> EVENTS = Stream.of(
                    List.of(InclusiveCost.ARRAY_BYTES, InclusiveCost.MOCK_CALLS, "sql.rows"),
                    MethodCost.JUDGED_EVENTS,
                    MethodCost.BETWEEN_COMMITS)
            .flatMap(List::stream)
            .toList();

    /** An entry starts with the method's index, its instructions, its objects, its entries and its own instructions. */
    private static final int FIRST_EVENT = 5;

    static SavedMethodCosts of(Map<String, SuiteCost> suites) {
        return of(suites, List.of());
    }

    /** @param known the methods of another instance, whose rows stay valid with the result's */
    static SavedMethodCosts of(Map<String, SuiteCost> suites, List<MethodKey> known) {
        List<MethodKey> methods = new ArrayList<>(known);
        Map<MethodKey, Integer> positions = new HashMap<>();
        for (int position = 0; position < methods.size(); position++) {
            positions.put(methods.get(position), position);
        }
        Map<MethodName, Integer> indexes = new HashMap<>();
        ToIntFunction<InclusiveCost> index = cost -> indexes.computeIfAbsent(
                cost.method(),
                _ -> positions.computeIfAbsent(MethodCost.keyOf(cost), key -> {
                    methods.add(key);
                    return methods.size() - 1;
                }));
        Map<String, Map<String, String>> rows = new TreeMap<>();
        suites.forEach((module, suite) -> suite.tests()
                .forEach(row -> rows.computeIfAbsent(module, _ -> new TreeMap<>())
                        .put(BaseCommit.nameOf(row), text(row, index))));
        Map<String, String> background = new TreeMap<>();
        suites.forEach((module, suite) ->
                background.put(module, text(1, suite.beyondRows().background().stream(), Map.of(), index)));
        return new SavedMethodCosts(methods, rows, background);
    }

    private static String text(TestCost row, ToIntFunction<InclusiveCost> index) {
        Map<MethodKey, Counts> own = SuiteCost.methodCosts(List.of(row));
        return text(row.allRuns().runs(), Stream.concat(row.inclusive().stream(), libraries(row)), own, index);
    }

    private static String text(
            long runs, Stream<InclusiveCost> costs, Map<MethodKey, Counts> own, ToIntFunction<InclusiveCost> index) {
        StringBuilder text = new StringBuilder().append(runs);
        costs.filter(cost -> SourceSite.in(cost.method().descriptor()).isEmpty())
                .forEach(cost -> {
                    text.append(' ').append(index.applyAsInt(cost));
                    text.append(',').append(cost.instructions());
                    text.append(',').append(cost.blocks());
                    text.append(',').append(cost.entries());
                    MethodName method = cost.method();
                    text.append(',')
                            .append(own.getOrDefault(
                                            new MethodKey(method.className(), method.name(), method.descriptor()),
                                            Counts.ZERO)
                                    .instructions());
                    // most events are zero
                    for (int event = 0; event < EVENTS.size() && !cost.events().isEmpty(); event++) {
                        text.append(',').append(cost.events().getOrDefault(EVENTS.get(event), 0L));
                    }
                });
        return text.toString();
    }

    /** The cost of a library's own code, in the form of a method's. */
    static Stream<InclusiveCost> libraries(TestCost row) {
        return row.details().stream()
                .flatMap(details -> details.uses().stream())
                .filter(use -> use.code().name().equals(MethodCode.LIBRARY))
                .map(use -> new InclusiveCost(
                        new MethodName(use.code().className(), MethodCode.LIBRARY, ""),
                        0,
                        use.cost().instructions(),
                        use.cost().blocks(),
                        Map.of(
                                InclusiveCost.ARRAY_BYTES,
                                use.cost().bytes()
                                        - MethodCost.SMALLEST_OBJECT_BYTES
                                                * use.cost().blocks())));
    }

    private static MethodCost parse(String entry) {
        long[] numbers =
                Stream.of(entry.split(",", 0)).mapToLong(Long::parseLong).toArray();
        SortedMap<String, Long> extra =
                new TreeMap<>(Map.of(MethodCost.ENTRIES, numbers[3], BaseCommit.OWN_INSTRUCTIONS, numbers[4]));
        for (int event = 0; FIRST_EVENT + event < numbers.length; event++) {
            extra.put(EVENTS.get(event), numbers[FIRST_EVENT + event]);
        }
        return new MethodCost(new Counts(numbers[1], numbers[2], 0, extra));
    }

    private MethodKey methodOf(String entry) {
        return methods.get(Integer.parseInt(entry, 0, entry.indexOf(','), 10));
    }

    /** The rows of a module, as {@link BaseCommit#rows} has them. */
    Map<String, LongFunction<Map<MethodKey, Counts>>> rowsOf(Map<String, String> module, Edits edits) {
        Map<MethodKey, MethodKey> successors = edits.currentKeys(Set.copyOf(methods));
        Map<String, LongFunction<Map<MethodKey, Counts>>> costs = new HashMap<>();
        module.forEach(
                (row, text) -> costs.put(row, runs -> costsIn(text, runs, successors, SavedMethodCosts::judgedPart)));
        return costs;
    }

    /** The costs by method on the background threads of a module. */
    Map<MethodKey, Counts> backgroundOf(String module, Edits edits) {
        Map<MethodKey, MethodKey> keys = edits.currentKeys(Set.copyOf(methods));
        return costsIn(background.getOrDefault(module, "1"), 1, keys, SavedMethodCosts::judgedPart);
    }

    /** A copy with only the rows that have such a name. */
    SavedMethodCosts withOnly(Predicate<String> names) {
        Map<String, Map<String, String>> kept = new TreeMap<>();
        rows.forEach((module, own) -> {
            kept.put(module, new TreeMap<>(own));
            kept.get(module).keySet().removeIf(names.negate());
        });
        return new SavedMethodCosts(methods, kept, background);
    }

    /** A copy in which the rows of these suites replace their namesakes. */
    SavedMethodCosts updatedBy(Map<String, SuiteCost> suites) {
        SavedMethodCosts fresh = of(suites, methods);
        Map<String, Map<String, String>> all = new TreeMap<>(rows);
        fresh.rows.forEach((module, own) -> {
            all.put(module, new TreeMap<>(rows.getOrDefault(module, Map.of())));
            all.get(module).putAll(own);
        });
        return new SavedMethodCosts(fresh.methods, all, background);
    }

    /** Today's keys of the methods of each row and each background that has run one of these. */
    List<Set<MethodKey>> methodsByRow(Edits edits, Set<MethodKey> wanted) {
        Map<MethodKey, MethodKey> keys = edits.currentKeys(Set.copyOf(methods));
        return Stream.concat(
                        rows.values().stream().flatMap(module -> module.values().stream()),
                        background.values().stream())
                .map(text -> Stream.of(text.split(" ", 0))
                        .skip(1)
                        .map(entry -> keys.get(methodOf(entry)))
                        .collect(Collectors.toSet()))
                .filter(ran -> !Collections.disjoint(ran, wanted))
                .toList();
    }

    /**
     * The entries of a row, scaled to this many runs.
     *
     * @param keys today's key for each method that is wanted
     */
    private Map<MethodKey, Counts> costsIn(
            String row, long runs, Map<MethodKey, MethodKey> keys, Function<MethodCost, Counts> part) {
        List<String> words = List.of(row.split(" ", 0));
        double factor = (double) runs / runsIn(row);
        Map<MethodKey, Counts> costs = new HashMap<>();
        for (String entry : words.subList(1, words.size())) {
            MethodKey key = keys.get(methodOf(entry));
            if (key != null) {
                costs.merge(key, part.apply(parse(entry)).map(total -> Math.round(factor * total)), Counts::plus);
            }
        }
        return costs;
    }

    private static long runsIn(String row) {
        return Long.parseLong(row.split(" ", 2)[0]);
    }

    private static Counts judgedPart(MethodCost cost) {
        return cost.betweenCommits().plus(cost.events(List.of(BaseCommit.OWN_INSTRUCTIONS)));
    }

    /** Adds up the edited methods on both sides, given the verdict on each module of the later one, and its base. */
    MethodWorkload comparedWith(Map<String, JudgedSuite> verdicts, Map<String, ModuleBase> bases, Edits edits) {
        MethodWorkload sums = new MethodWorkload(
                MethodWorkload.TESTS, new HashMap<>(), new HashMap<>(), new HashMap<>(), new HashMap<>(), Set.of());
        Map<MethodKey, MethodKey> successors = edits.successors(Set.copyOf(methods));
        Set<MethodKey> ranEdited = new HashSet<>();
        verdicts.forEach((module, suite) -> suite.tests().forEach(row -> {
            String entries = bases.get(module).methodCosts().get(BaseCommit.nameOf(row.cost()));
            // further tests only repeat a set-up method
            boolean compared = entries != null
                    && suite.coverage().doesSameWork(row)
                    && (row.cost().isSetUp() || runsIn(entries) == row.runsNow());
            if (compared) {
                add(entries, row.runsNow(), successors, sums.comparedBefore());
            }
            for (InclusiveCost cost : row.cost().inclusive()) {
                MethodKey key = MethodCost.keyOf(cost);
                if (!edits.methods().containsKey(key)) {
                    continue;
                }
                if (edits.isEditedIn(key, cost.method().className())) {
                    sums.totalAfter().merge(key, MethodCost.of(cost), MethodCost::plus);
                    if (compared) {
                        ranEdited.add(key);
                    }
                }
                if (compared) {
                    sums.comparedAfter().merge(key, MethodCost.of(cost), MethodCost::plus);
                }
            }
        }));
        // the costs of an unchanged anonymous class say nothing about an edited one with the same key
        sums.comparedBefore()
                .keySet()
                .removeIf(key -> sums.comparedAfter().containsKey(key) && !ranEdited.contains(key));
        sums.comparedAfter().keySet().retainAll(ranEdited);
        Set<MethodKey> judged = Set.copyOf(sums.totalAfter().keySet());
        verdicts.values().stream()
                .flatMap(JudgedSuite::replacedRows)
                .forEach(row -> row.costsOf(key -> edits.methods().containsKey(key) && !judged.contains(key))
                        .forEach((key, cost) -> sums.totalAfter().merge(key, cost, MethodCost::plus)));
        rows.values().stream()
                .flatMap(module -> module.values().stream())
                .forEach(row -> add(row, runsIn(row), successors, sums.totalBefore()));
        dropUnmeasured(sums, verdicts.values());
        sums.comparedAfter()
                .keySet()
                .removeIf(key -> !sums.totalBefore().containsKey(key) && ranUnmeasured(bases.values(), key));
        return sums;
    }

    /** What the edited methods cost on the other threads of these modules, under today's keys. */
    Map<MethodKey, MethodCost> inBackground(Stream<String> modules, Edits edits) {
        Map<MethodKey, MethodKey> successors = edits.successors(Set.copyOf(methods));
        Map<MethodKey, MethodCost> sums = new HashMap<>();
        modules.distinct()
                .filter(background::containsKey)
                .forEach(module -> add(background.get(module), 1, successors, sums));
        return sums;
    }

    private void add(String row, long runs, Map<MethodKey, MethodKey> successors, Map<MethodKey, MethodCost> sums) {
        costsIn(row, runs, successors, MethodCost::total)
                .forEach((method, cost) -> sums.merge(method, new MethodCost(cost), MethodCost::plus));
    }

    /** A method that ran without a meter, as one that is too large does, must not seem to cost nothing. */
    private static void dropUnmeasured(MethodWorkload sums, Collection<JudgedSuite> verdicts) {
        if (!sums.totalAfter().keySet().containsAll(sums.comparedBefore().keySet())) {
            verdicts.stream()
                    .flatMap(suite -> suite.cost().methodCosts().keySet().stream())
                    .map(SourceNames::stable)
                    .filter(method -> !sums.totalAfter().containsKey(method))
                    .forEach(sums.comparedBefore()::remove);
        }
    }

    /** Whether the base ran a method without a meter. Such a method must not seem new. */
    private static boolean ranUnmeasured(Collection<ModuleBase> bases, MethodKey method) {
        return bases.stream()
                .flatMap(base -> base.baseline().stream())
                .map(saved -> saved.code().costOf(method))
                .anyMatch(cost -> cost.instructions() > 0 && cost.extra(InclusiveCost.ENTRIES) == 0);
    }
}
