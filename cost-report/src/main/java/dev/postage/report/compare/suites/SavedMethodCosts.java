package dev.postage.report.compare.suites;

import dev.postage.agent.counts.InclusiveCost;
import dev.postage.agent.counts.MethodName;
import dev.postage.agent.counts.SourceSite;
import dev.postage.report.cost.code.Edits;
import dev.postage.report.cost.methods.MethodCost;
import dev.postage.report.cost.methods.MethodWorkload;
import dev.postage.report.cost.suite.SuiteCost;
import dev.postage.report.cost.suite.TestCost;
import dev.postage.report.cost.suite.TestDetails;
import dev.postage.report.runs.Counts;
import dev.postage.report.runs.MethodKey;
import dev.postage.report.runs.SourceNames;
import dev.postage.report.verdict.JudgedSuite;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;

/**
 * What each method cost in each test of a commit. Nobody knows yet which methods and tests the next change will edit, so
 * there can be millions of entries, and they stay text until they are needed.
 *
 * @param rows by module and row: its number of runs, and then an entry for each method that it ran, separated by spaces
 */
public record SavedMethodCosts(List<MethodKey> methods, Map<String, Map<String, String>> rows) {
    private static final String SQL = "sql.statements";

    static SavedMethodCosts of(Map<String, SuiteCost> suites) {
        List<MethodKey> methods = new ArrayList<>();
        Map<MethodName, Integer> indexes = new HashMap<>();
        ToIntFunction<InclusiveCost> index = cost -> indexes.computeIfAbsent(cost.method(), any -> {
            methods.add(MethodCost.keyOf(cost));
            return methods.size() - 1;
        });
        Map<String, Map<String, String>> rows = new TreeMap<>();
        suites.forEach((module, suite) -> suite.tests()
                .forEach(row ->
                        rows.computeIfAbsent(module, any -> new TreeMap<>()).put(nameOf(row), text(row, index))));
        return new SavedMethodCosts(methods, rows);
    }

    private static String text(TestCost row, ToIntFunction<InclusiveCost> index) {
        StringBuilder text = new StringBuilder().append(row.allRuns().runs());
        for (InclusiveCost cost : costsOf(row)) {
            if (SourceSite.in(cost.method().descriptor()).isEmpty()) {
                text.append(' ').append(index.applyAsInt(cost));
                for (long number : new long[] {
                    cost.instructions(),
                    cost.blocks(),
                    cost.entries(),
                    cost.events().getOrDefault(InclusiveCost.DEFERRED, 0L),
                    cost.events().getOrDefault(SQL, 0L)
                }) {
                    text.append(',').append(number);
                }
            }
        }
        return text.toString();
    }

    private static MethodCost parse(String entry) {
        long[] numbers =
                Stream.of(entry.split(",", 0)).mapToLong(Long::parseLong).toArray();
        Map<String, Long> extra =
                Map.of(MethodCost.ENTRIES, numbers[3], InclusiveCost.DEFERRED, numbers[4], SQL, numbers[5]);
        return new MethodCost(new Counts(numbers[1], numbers[2], 0, new TreeMap<>(extra)), Map.of());
    }

    /** Adds up the edited methods on both sides, given the verdict on each module of the later one. */
    MethodWorkload comparedWith(Map<String, JudgedSuite> verdicts, Edits edits) {
        MethodWorkload sums =
                new MethodWorkload(MethodWorkload.TESTS, new HashMap<>(), new HashMap<>(), new HashMap<>());
        Map<MethodKey, MethodKey> successors = edits.successors(Set.copyOf(methods));
        verdicts.forEach((module, suite) -> suite.tests().forEach(row -> {
            Optional<List<String>> entries =
                    suite.account().doesSameWork(row) ? entries(module, row.cost()) : Optional.empty();
            for (String entry : entries.orElse(List.of())) {
                MethodKey old = methods.get(Integer.parseInt(entry, 0, entry.indexOf(','), 10));
                if (successors.containsKey(old)) {
                    sums.before().merge(successors.get(old), parse(entry), MethodCost::plus);
                }
            }
            for (InclusiveCost cost : costsOf(row.cost())) {
                MethodKey key = MethodCost.keyOf(cost);
                if (edits.methods().containsKey(key)) {
                    sums.all().merge(key, MethodCost.of(cost), MethodCost::plus);
                    entries.ifPresent(any -> sums.after().merge(key, MethodCost.of(cost), MethodCost::plus));
                }
            }
        }));
        dropUnmeasured(sums, verdicts.values());
        return sums;
    }

    /** A method that ran without a meter, as one that is too large does, must not seem to cost nothing. */
    private static void dropUnmeasured(MethodWorkload sums, Collection<JudgedSuite> verdicts) {
        if (!sums.all().keySet().containsAll(sums.before().keySet())) {
            verdicts.stream()
                    .flatMap(suite -> suite.cost().methodCosts().keySet().stream())
                    .map(SourceNames::stable)
                    .filter(method -> !sums.all().containsKey(method))
                    .forEach(sums.before()::remove);
        }
    }

    /** Empty unless the row ran as often at this commit. In a new module, it may have come from any other. */
    private Optional<List<String>> entries(String module, TestCost row) {
        return (rows.containsKey(module) ? Stream.of(rows.get(module)) : rows.values().stream())
                .flatMap(ofModule -> Stream.ofNullable(ofModule.get(nameOf(row))))
                .findFirst()
                .map(text -> List.of(text.split(" ", 0)))
                .filter(words -> Long.parseLong(words.get(0)) == row.allRuns().runs())
                .map(words -> words.subList(1, words.size()));
    }

    /** The work of a handler is in its shared row too. */
    private static List<InclusiveCost> costsOf(TestCost row) {
        return row.details()
                .filter(any -> !row.isHandler())
                .map(TestDetails::inclusive)
                .orElse(List.of());
    }

    private static String nameOf(TestCost row) {
        return TestCost.nameOf(row.method()) + row.method().descriptor();
    }
}
