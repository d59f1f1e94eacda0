package dev.postage.junit;

import dev.postage.junit.InvocationSelector.Match;
import dev.postage.junit.PostageCommand.Answer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.opentest4j.AssertionFailedError;
import org.opentest4j.TestAbortedException;

/** Has one invocation of a test measured by the {@code postage} command, and fails the test if the command does. */
final class Measurement {
    private static final int MAX_MESSAGES = 100_000;
    private static final Annotations ANNOTATIONS = Annotations.ofProcess();

    private final MessageCost wanted;
    private final ExtensionContext context;
    private final CostMode mode = CostMode.current();
    private final TestRun run;
    private final List<Invocation> invocations;
    private TestName name;
    private Match match = Match.POSITION_AND_LABEL;

    /** @param context of the invocation */
    Measurement(MessageCost wanted, ExtensionContext context) {
        this(wanted, context, TestRun.of(context).register(context));
    }

    private Measurement(MessageCost wanted, ExtensionContext context, TestName name) {
        this.wanted = wanted;
        this.context = context;
        this.run = TestRun.of(context);
        this.name = name;
        this.invocations = name.invocations();
    }

    /**
     * Lets the JVMs that measure tests start up while the first test runs here.
     *
     * @param template the context of the test method with all its invocations
     */
    static void announce(MessageCost wanted, ExtensionContext template) {
        try {
            if (CostMode.current() != CostMode.SKIP
                    && TestRun.of(template).postage().isFirstTest()) {
                Measurement first = new Measurement(wanted, template, TestName.of(template, List.of()));
                first.run.postage().announce(first.command(first.program()));
            }
        } catch (IOException | UncheckedIOException | ExtensionConfigurationException e) {
            // the measurement runs into the same problem, and reports it
            return;
        }
    }

    /**
     * Measures the test, unless it has already failed.
     *
     * @throws AssertionFailedError if a limit is broken or cannot be checked
     * @throws MeasurementError if the annotation is invalid, the command cannot be run or the thread is interrupted
     */
    void finish() {
        try {
            if (context.getExecutionException().isPresent()) {
                failed(context.getExecutionException().get());
            } else {
                report(measure());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw failure(new MeasurementError(e));
        } catch (IOException | RuntimeException e) {
            throw failure(new MeasurementError(e));
        }
    }

    private Answer measure() throws IOException, InterruptedException {
        try {
            return withFallbacks(ofSelectedArguments());
        } catch (ExtensionConfigurationException e) {
            failed(e);
            throw e;
        }
    }

    private void report(Answer answer) {
        if (answer.exitCode() != 0) {
            throw failure(ANNOTATIONS.failureOf(answer.text()));
        }
        String text = ANNOTATIONS.extractFrom(answer.text());
        BuildLog.print(text);
        context.publishReportEntry("cost", text);
    }

    /**
     * Leaves a file in place of the result, so that {@code postage upgrade} can distinguish a failed test from one that
     * did not run.
     */
    private void failed(Throwable reason) throws IOException {
        boolean aborted = reason instanceof TestAbortedException
                || reason.getClass().getSimpleName().equals("AssumptionViolatedException");
        Optional<Path> file = resultFile(".failed");
        if (mode == CostMode.COMPARE && !aborted && file.isPresent()) {
            Files.createDirectories(file.get().getParent());
            Files.writeString(file.get(), "the test fails: " + reason.getClass().getName() + "\ntest: " + name + "\n");
        }
    }

    /** Tries each way of finding the test's arguments in the measured JVM. */
    private Answer ofSelectedArguments() throws IOException, InterruptedException {
        Answer answer = attempt(List.of());
        if (answer.exitCode() == FailureListener.NO_SUCH_ARGUMENTS) {
            match = Match.LABEL;
            answer = attempt(List.of());
        }
        if (answer.exitCode() == FailureListener.NO_SUCH_ARGUMENTS) {
            Optional<Path> abandoned = resultFile(".json");
            if (abandoned.isPresent()) {
                Files.deleteIfExists(abandoned.get());
            }
            match = Match.POSITION;
            name = name.unlabelled();
            answer = attempt(List.of());
        }
        return answer;
    }

    /** A test that passed here and cannot pass there may depend on this JVM's assertions or locale. */
    private Answer withFallbacks(Answer first) throws IOException, InterruptedException {
        if (first.exitCode() == FailureListener.NONE_PASSED) {
            for (List<String> settings :
                    LauncherSettings.fallbacks(context.getRequiredTestClass(), TestCommandLine.jvmOptions())) {
                Answer answer = attempt(settings);
                if (answer.exitCode() != FailureListener.NONE_PASSED) {
                    return answer;
                }
            }
        }
        return first;
    }

    private Answer attempt(List<String> settings) throws IOException, InterruptedException {
        TestCommandLine program = program();
        Answer answer = run.postage().ask(command(program).withAll("setting", settings));
        return new Answer(answer.exitCode(), answer.text() + program.note());
    }

    private TestCommandLine program() throws IOException {
        return TestCommandLine.of(context, new InvocationSelector(invocations, match), run.folder());
    }

    private PostageCommand command(TestCommandLine program) {
        String body = CountedMethods.body(context.getRequiredTestMethod());
        ClassLoader loader = context.getRequiredTestClass().getClassLoader();
        PostageCommand command = new PostageCommand()
                .with("name", name)
                .with("labels", name.labels())
                .with("delivery", body)
                .with("real.clock", wanted.realClock())
                .with("messages", messages())
                .withAll(
                        "size",
                        IntStream.of(wanted.sizes()).mapToObj(Integer::toString).toList())
                .with("predict", wanted.predict())
                .withAll("word", program.words())
                .with("inherited", program.inherited())
                .withAll("inside", CountedMethods.of(wanted, body, loader))
                .withAll("request", List.of(wanted.requests()))
                .withAll("limit", limits())
                .withAll("obsolete", run.obsolete())
                .with(
                        "baseline.name",
                        OutputDirectories.fileName(name.className().replace('$', '.')))
                .with("mode", mode);
        resultFile(".json").ifPresent(file -> command.with("json", file));
        return command;
    }

    private Optional<Path> resultFile(String extension) {
        String stem = OutputDirectories.fileName(name.className() + "." + name.method() + name.labels());
        return OutputDirectories.results(context.getRequiredTestClass())
                .map(folder -> folder.resolve(stem + extension));
    }

    /** Logs the failure and points its stack trace at the test, because the frames of this class would help nobody. */
    private Error failure(Error failure) {
        BuildLog.printFailure(failure.getMessage());
        failure.setStackTrace(new StackTraceElement[] {MethodLocation.frameOf(context.getRequiredTestMethod())});
        return failure;
    }

    private int messages() {
        int messages = wanted.messages();
        for (int power = 10; power <= MAX_MESSAGES; power *= 10) {
            if (messages == power) {
                return messages;
            }
        }
        throw new ExtensionConfigurationException("@MessageCost on " + name.withoutLabels() + " has messages = "
                + messages + ". Use 10, 100, 1000, 10000 or " + MAX_MESSAGES + ".");
    }

    private List<String> limits() {
        return Stream.concat(
                        Stream.of(
                                        "objects<=" + wanted.objects(),
                                        "bytes<=" + wanted.bytes(),
                                        "instructions<=" + wanted.instructions())
                                .filter(limit -> !limit.endsWith("<=")),
                        Stream.of(wanted.limits()))
                .toList();
    }
}
