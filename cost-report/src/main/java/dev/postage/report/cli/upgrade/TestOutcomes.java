package dev.postage.report.cli.upgrade;

import dev.postage.report.cli.releases.BuiltModule;
import dev.postage.report.cli.releases.TestResults;
import dev.postage.report.launch.Secrets;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * How the tests of one build ended.
 *
 * @param passed the tests of which every run passed
 * @param failures the first line of each failure's message
 */
record TestOutcomes(Set<ReportedTest> passed, Set<ReportedTest> skipped, Map<ReportedTest, String> failures) {
    private static final Pattern TIMEOUT = Pattern.compile("time[d -]{0,2}out", Pattern.CASE_INSENSITIVE);

    /** @param secrets are hidden in messages, and in names, which may include arguments */
    static TestOutcomes of(TestResults results, List<BuiltModule> modules, Secrets secrets) {
        TestOutcomes all = new TestOutcomes(new LinkedHashSet<>(), new LinkedHashSet<>(), new LinkedHashMap<>());
        for (BuiltModule module : modules) {
            results.outcomes().stream()
                    .filter(outcome -> outcome.module().equals(module.folder()))
                    .forEach(outcome -> all.add(module.name(), outcome, secrets));
        }
        all.passed.removeAll(all.failures.keySet());
        all.skipped.removeAll(all.passed);
        return all;
    }

    private void add(String module, TestResults.Outcome outcome, Secrets secrets) {
        ReportedTest test = new ReportedTest(module, outcome.className(), secrets.hideIn(outcome.name()));
        switch (outcome.status()) {
            case PASSED -> passed.add(test);
            case SKIPPED -> skipped.add(test);
            case FAILED ->
                failures.put(
                        test,
                        secrets.hideIn(outcome.message()).lines().findFirst().orElse("no reason was given"));
        }
    }

    /** The tests that ran in a module. */
    List<ReportedTest> ranIn(String module) {
        return Stream.concat(passed.stream(), failures.keySet().stream())
                .filter(test -> test.module().equals(module))
                .toList();
    }

    /** Whether a test of another run passed in this one. The set-up of a class is only reported if it fails. */
    boolean passes(ReportedTest test) {
        return passed.contains(test)
                || (!skipped.contains(test)
                        && passed.stream().anyMatch(test::isInClassOf)
                        && failures.keySet().stream().noneMatch(test::isInClassOf));
    }

    /** The failed tests whose message speaks of a timeout. */
    List<ReportedTest> timedOut() {
        return failures.keySet().stream()
                .filter(test -> TIMEOUT.matcher(failures.get(test)).find())
                .toList();
    }
}
