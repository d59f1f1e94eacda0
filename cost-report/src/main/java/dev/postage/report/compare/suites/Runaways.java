package dev.postage.report.compare.suites;

import dev.postage.report.compare.builds.BuildResult;
import dev.postage.report.compare.builds.BuiltModule;
import dev.postage.report.result.RunawayTest;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Finds the {@link RunawayTest}s in one run of the base's tests on the new code.
 *
 * @param ownClasses the names of the classes of the main code
 */
record Runaways(SavedSuites base, Set<String> ownClasses) {
    private static final String FILLS_HEAP = "runs out of memory";

    /** The error itself, a cause, or one of the failures that {@code assertAll} has collected. */
    private static final Pattern ERROR =
            Pattern.compile("(?m)^\\h*(?:Caused by: |Suppressed: )?java\\.lang\\.(StackOverflow|OutOfMemory)Error");

    /** Only a test's own timeout in JUnit or TestNG, since that of a socket is an ordinary failure. */
    private static final Pattern TIMEOUT = Pattern.compile("^\\S+\\.(TestTimedOutException|ThreadTimeoutException"
            + "|TimeoutException: .*\\) timed out after|AssertionFailedError: .*execution timed out after)");

    private static final Pattern FRAME = Pattern.compile("(?m)^\\s*at (?:\\S*/)?(\\S+\\.[^.(]+)\\(");
    private static final int MIN_FRAMES = 10;

    /** The tests that failed in such a way, although they passed with their counts at the base. Each is listed once. */
    Map<ReportedTest, RunawayTest> failedIn(BuildResult run) {
        Map<ReportedTest, RunawayTest> found = new LinkedHashMap<>();
        for (BuiltModule module : run.modules()) {
            for (BuildResult.Outcome outcome : run.outcomes()) {
                ReportedTest test = new ReportedTest(module.name(), outcome.className(), outcome.name());
                ReportedTest method = new ReportedTest(module.name(), test.className(), test.method());
                if (outcome.status() == BuildResult.Status.FAILED
                        && outcome.module().equals(module.folder())
                        && endedAtBase(test)) {
                    runaway(method.label(), outcome.message()).ifPresent(runaway -> found.put(method, runaway));
                }
            }
        }
        return found;
    }

    /**
     * Whether a test ran to its end at the base. The set-up of a class is only reported if it fails, so the class
     * stands for it.
     */
    private boolean endedAtBase(ReportedTest test) {
        return base.tests().ran().stream().anyMatch(test::isInClassOf)
                && !base.tests().unfinished().contains(test)
                && !base.tests().missing().contains(test);
    }

    /** Empty if the failure is an ordinary one. */
    private Optional<RunawayTest> runaway(String test, String failure) {
        Matcher error = ERROR.matcher(failure);
        if (error.find()) {
            return Optional.of(
                    error.group(1).equals("StackOverflow")
                            ? new RunawayTest(test, "overflows the stack", recursing(failure))
                            : new RunawayTest(test, FILLS_HEAP, Optional.empty()));
        }
        if (TIMEOUT.matcher(failure).find()) {
            return Optional.of(new RunawayTest(test, "times out", Optional.empty()));
        }
        return Optional.empty();
    }

    /** Of a cycle, the alphabetically first method of the main code, because the stack can end anywhere. */
    private Optional<String> recursing(String trace) {
        Map<String, Long> frames = FRAME.matcher(trace)
                .results()
                .collect(Collectors.groupingBy(frame -> frame.group(1), TreeMap::new, Collectors.counting()));
        return frames.keySet().stream()
                .filter(method -> frames.get(method) >= MIN_FRAMES
                        && ownClasses.contains(method.substring(0, method.lastIndexOf('.'))))
                .findFirst();
    }

    /** The tests that took their JVM with them. One without a class stands for an unknown test of its module. */
    Map<ReportedTest, RunawayTest> stoppedIn(BuildResult run) {
        Map<ReportedTest, RunawayTest> found = new LinkedHashMap<>();
        run.failures().forEach((module, failure) -> {
            String threads = run.outcomes().stream()
                    .filter(outcome -> run.folders(List.of(module)).contains(outcome.module()))
                    .filter(BuildResult.Outcome::stopped)
                    .map(BuildResult.Outcome::message)
                    .collect(Collectors.joining("\n"));
            boolean full = failure.output().matches(".*(OutOfMemoryError|Java heap space).*");
            if (failure.inTests() && (full || !threads.isEmpty())) {
                String problem = full ? FILLS_HEAP : "never ends";
                List<ReportedTest> running = base.tests().ran().stream()
                        .filter(test -> test.module().equals(module)
                                && threads.contains("at " + test.className() + "." + test.method() + "("))
                        .map(test -> new ReportedTest(module, test.className(), test.method()))
                        .toList();
                running.forEach(test -> found.put(test, new RunawayTest(test.label(), problem, Optional.empty())));
                if (running.isEmpty()) {
                    String name = "an edited test" + (module.isEmpty() ? "" : " of " + module);
                    found.put(new ReportedTest(module, "", ""), new RunawayTest(name, problem, Optional.empty()));
                }
            }
        });
        return found;
    }
}
