package dev.postage.junit;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;

/** Watches the messages in the measured JVM, and explains the first thing that went wrong. Not thread-safe. */
final class FailureListener implements TestExecutionListener {
    /** The exit code if no message passed. {@code postage test-method} passes this and the next on to the test JVM. */
    static final int NONE_PASSED = 10;

    /** The exit code if no invocation matched the {@link InvocationSelector}. */
    static final int NO_SUCH_ARGUMENTS = 11;

    private static final int FAILED = 1;

    /** The command repeats the line that starts with this as the reason for the failure. */
    private static final String PREFIX = "postage test: ";

    private static final Pattern PLUMBING =
            Pattern.compile("(org\\.(junit|opentest4j)|jdk\\.internal\\.reflect|java\\.lang\\.reflect)\\..*");

    private static final int MAX_CAUSES = 5;
    private static final int MAX_FRAMES = 3;

    private final long messages;
    private final List<String> failure = new ArrayList<>();
    private int exitCode;
    private long passed;
    private boolean skippedOthers;

    FailureListener(long messages) {
        this.messages = messages;
    }

    @Override
    public void executionSkipped(TestIdentifier test, String reason) {
        if (MessageLoop.NOT_SELECTED.equals(reason)) {
            skippedOthers = true;
        } else if (test.isContainer() || passed > 0) {
            stop(codeOfMessage(), "the test was skipped " + when(), List.of(oneLine(String.valueOf(reason))));
        }
    }

    @Override
    public void executionFinished(TestIdentifier test, TestExecutionResult result) {
        if (result.getStatus() == TestExecutionResult.Status.SUCCESSFUL) {
            passed += test.isTest() ? 1 : 0;
            return;
        }
        String summary = result.getThrowable().map(FailureListener::summary).orElse("no reason was given");
        String verb = result.getStatus() == TestExecutionResult.Status.ABORTED ? "was aborted " : "failed ";
        List<String> trace = result.getThrowable().map(FailureListener::trace).orElse(List.of());
        if (!test.isTest()) {
            // setting up or tearing down for other arguments does not matter once all messages have passed
            if (passed < messages) {
                stop(codeOfMessage(), "the test's setup " + verb + when() + ": " + summary, trace);
            }
        } else if (passed == 0) {
            stop(codeOfMessage(), "the test " + verb + when() + ": " + summary, trace);
        } else {
            stop(
                    codeOfMessage(),
                    "the test " + verb + when() + ": " + summary
                            + ". It runs once for each message, so reset in @BeforeEach what it changes",
                    trace);
        }
    }

    void launcherFailed(Throwable cause) {
        stop(FAILED, "JUnit could not run the test in the JVM that measures it: " + summary(cause), trace(cause));
    }

    /** Lines for the user, the last of which sums them up; empty if every message passed. */
    List<String> failure() {
        if (passed == 0 && skippedOthers) {
            stop(NO_SUCH_ARGUMENTS, "the JVM that measures the test was given other arguments for it", List.of());
        } else if (passed != messages) {
            stop(
                    FAILED,
                    "JUnit ran the test " + passed + " times instead of " + messages
                            + " in the JVM that measures it. Look for an extension that skips or repeats tests",
                    List.of());
        }
        return failure;
    }

    /** The exit code for what {@link #failure} has returned. */
    int exitCode() {
        return exitCode;
    }

    private int codeOfMessage() {
        return passed == 0 ? NONE_PASSED : FAILED;
    }

    private String when() {
        return passed == 0
                ? "in the JVM that measures it, before any message had passed"
                : "at message " + (passed + 1) + " of " + messages;
    }

    /**
     * Later failures may only be consequences of the first.
     *
     * @param explanation reaches published reports, so it must quote nothing from the test
     * @param details are only printed
     */
    private void stop(int code, String explanation, List<String> details) {
        if (!failure.isEmpty()) {
            return;
        }
        System.setProperty(MeasuredTest.STOP, "true");
        exitCode = code;
        failure.addAll(details);
        failure.add(PREFIX + explanation);
    }

    private static List<String> trace(Throwable thrown) {
        List<String> lines = new ArrayList<>();
        for (Throwable cause : causes(thrown)) {
            lines.add((lines.isEmpty() ? "" : "Caused by: ") + oneLine(cause.toString()));
            Stream.of(cause.getStackTrace())
                    .filter(frame -> !PLUMBING.matcher(frame.getClassName()).matches())
                    .limit(MAX_FRAMES)
                    .forEach(frame -> lines.add("    at " + frame));
        }
        return lines;
    }

    /** The class of the root cause, because frameworks wrap it in exceptions that say little. */
    private static String summary(Throwable thrown) {
        List<Throwable> causes = causes(thrown);
        return causes.get(causes.size() - 1).getClass().getName();
    }

    /** The outermost causes and the root cause. */
    private static List<Throwable> causes(Throwable thrown) {
        List<Throwable> all = new ArrayList<>();
        for (Throwable cause = thrown; cause != null && !all.contains(cause); cause = cause.getCause()) {
            all.add(cause);
        }
        if (all.size() > MAX_CAUSES) {
            all.subList(MAX_CAUSES - 1, all.size() - 1).clear();
        }
        return all;
    }

    /** Assertion libraries spread their message over several lines. */
    private static String oneLine(String text) {
        return text.strip().replaceAll("\\s*\\R\\s*", " ");
    }
}
