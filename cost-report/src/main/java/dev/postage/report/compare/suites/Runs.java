package dev.postage.report.compare.suites;

import dev.postage.report.cost.suite.SuiteCost;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * What a rule wants to see: some tests of one commit, counted on the main code of both.
 *
 * @param why as in {@link dev.postage.report.compare.builds.Builds#run}
 * @param classes empty for all that the comparison has selected
 * @param excluded as {@code package.Class.method}; a build tool that cannot skip one runs it
 */
record Runs(String why, Tests tests, List<ModuleVerdict> modules, Set<String> classes, Set<String> excluded) {
    /** Whose compiled tests run on which main code. */
    enum Tests {
        /** Each commit runs its own. That needs no copy, but they must be the same tests. */
        OWN,

        /** Both commits run those of the base. */
        OLD,

        /** The working tree runs those of the base, whose own counts are known. */
        OLD_ON_NEW_CODE,

        /** Both commits run those of the working tree. */
        NEW
    }

    /**
     * The costs of the tests that finished on each side, by the name that their module has there.
     *
     * @param ported the base's test classes that were edited to run on the new code, and still do the same work
     * @param problem why the runs could not be made
     */
    record Counted(
            Map<String, SuiteCost> earlier,
            Map<String, SuiteCost> later,
            Set<String> ported,
            Optional<String> problem) {}

    Runs(String why, Tests tests, List<ModuleVerdict> modules, Set<String> classes) {
        this(why, tests, modules, classes, Set.of());
    }

    Runs without(Stream<String> more) {
        Set<String> all = new TreeSet<>(excluded);
        more.forEach(all::add);
        return new Runs(why, tests, modules, classes, all);
    }
}
