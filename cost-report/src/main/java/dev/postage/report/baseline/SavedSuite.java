package dev.postage.report.baseline;

import dev.postage.report.cost.Phase;
import dev.postage.report.cost.TestCost;
import dev.postage.report.cost.code.SavedCode;
import dev.postage.report.runs.Counts;
import java.util.Map;
import java.util.Optional;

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
     */
    public record Details(Counts oneTime, int arguments) {}

    /** The first runs or the later runs of a test. */
    public record Entry(String name, Recorded costs, Optional<Details> details) {}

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

    static boolean isFirst(String key) {
        return key.endsWith(key("", "", Phase.COLD));
    }

    static String key(String name, String descriptor, Phase phase) {
        return name + descriptor + (phase == Phase.COLD ? " first" : " later");
    }
}
