package dev.postage.report.baseline;

import dev.postage.report.cost.Phase;
import dev.postage.report.cost.RowKind;
import dev.postage.report.cost.SuiteCost;
import dev.postage.report.cost.TestCost;
import dev.postage.report.cost.code.SavedCode;
import dev.postage.report.runs.Counts;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The content of a {@link SuiteBaseline}.
 *
 * @param file its entries
 * @param details by the names of the entries; those that an earlier release or agent measured have none
 * @param code the code that the tests ran
 */
public record SavedSuite(BaselineFile file, Map<String, Details> details, SavedCode code) {

    /**
     * What an entry says besides its totals.
     *
     * @param oneTime the one-time work in all its runs, which the totals include
     * @param arguments as in {@link dev.postage.report.cost.TestDetails}
     * @param request empty for a test, and for a listener that was counted without the work that it hands over
     */
    public record Details(Counts oneTime, int arguments, Optional<Request> request) {}

    /**
     * What the entries of an endpoint, listener or job add.
     *
     * @param cheapest as in {@link TestCost#cheapest}, in the metrics that have default limits
     */
    public record Request(RowKind kind, Counts cheapest) {}

    /** The first runs or the later runs of a test. */
    public record Entry(String name, Recorded costs, Optional<Details> details) {
        /** As in {@link Details}. */
        public Optional<Request> request() {
            return details.flatMap(Details::request);
        }
    }

    /** The entry for a test's first runs ({@link Phase#COLD}) or later runs, under either of its names. */
    public Optional<Entry> find(TestCost test, Phase phase) {
        return test.names().stream()
                .map(name -> key(name, test.method().descriptor(), phase))
                .filter(key -> file.scenarios().containsKey(key))
                .findFirst()
                .map(key -> new Entry(key, file.scenarios().get(key), Optional.ofNullable(details.get(key))));
    }

    /** How many tests and listeners it has. */
    public long tests() {
        return file.scenarios().keySet().stream().filter(SavedSuite::isFirst).count();
    }

    /** The names of the entries whose rows a suite lacks. */
    public Set<String> absentFrom(SuiteCost suite) {
        Set<String> absent = new TreeSet<>(file.scenarios().keySet());
        for (Phase phase : List.of(Phase.COLD, Phase.STEADY)) {
            suite.tests().forEach(test -> find(test, phase).map(Entry::name).ifPresent(absent::remove));
            suite.leftOut().keySet().forEach(row -> absent.remove(key(TestCost.nameOf(row), row.descriptor(), phase)));
        }
        return absent;
    }

    /**
     * The endpoints and listeners that got no request although no test was left out: the name of each row by that of its entry.
     * Whether a job runs depends on the clock, so jobs are never among them.
     */
    public SortedMap<String, String> vanishedFrom(SuiteCost suite) {
        Set<String> absent = absentFrom(suite);
        SortedMap<String, String> rows = new TreeMap<>();
        if (absent.stream().noneMatch(key -> kind(key) == RowKind.TEST)) {
            absent.stream()
                    .filter(key -> kind(key) != RowKind.JOB)
                    .forEach(key -> rows.put(key, key.replaceFirst("(\\(\\S*\\)\\[*([A-Z]|L\\S+;))? \\w+$", "")));
        }
        return rows;
    }

    /** How many requests it has for the endpoint with this name. */
    public long requests(String endpoint) {
        return Stream.of(Phase.COLD, Phase.STEADY)
                .flatMap(phase -> Stream.ofNullable(file.scenarios().get(key(endpoint, "", phase))))
                .mapToLong(entry -> entry.figures().messages())
                .sum();
    }

    /** What the entry with this name stands for. */
    public RowKind kind(String entry) {
        return Optional.ofNullable(details.get(entry))
                .flatMap(Details::request)
                .map(Request::kind)
                .orElse(RowKind.TEST);
    }

    static boolean isFirst(String key) {
        return key.endsWith(key("", "", Phase.COLD));
    }

    static String key(String name, String descriptor, Phase phase) {
        return name + descriptor + (phase == Phase.COLD ? " first" : " later");
    }
}
