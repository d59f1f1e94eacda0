package dev.postage.junit;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.OutputStreamWriter;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/** A running {@code postage test-method}, which answers one request after another. Not thread-safe. */
final class PostageProcess {
    /** Start the lines of the command that are not part of a test's message. */
    private static final String PROGRESS = "\0progress ";

    private static final String EXIT_CODE = "\0exit ";

    private static final long PROGRESS_SECONDS = 10;
    private static final long PROGRESS_INTERVAL_SECONDS = 30;
    private static final long CLOSING_SECONDS = 60;

    private final Process process;
    private final Writer requests;

    /** Each line that the command prints, and then an empty value. */
    private final BlockingQueue<Optional<String>> lines = new LinkedBlockingQueue<>();

    /** @throws IOException if the command cannot be started */
    PostageProcess() throws IOException {
        process = command().redirectErrorStream(true).start();
        requests = new OutputStreamWriter(process.getOutputStream(), StandardCharsets.UTF_8);
        Thread reader = new Thread(this::readOutput, "postage output");
        reader.setDaemon(true);
        reader.start();
    }

    private void readOutput() {
        try (BufferedReader output = process.inputReader(StandardCharsets.UTF_8)) {
            for (String line = output.readLine(); line != null; line = output.readLine()) {
                lines.add(Optional.of(line));
            }
        } catch (IOException e) {
            lines.add(Optional.of("The output of postage.jar could not be read: " + e.getMessage()));
        } finally {
            lines.add(Optional.empty());
        }
    }

    /** Sends a request without waiting for an answer. */
    void send(PostageCommand command) {
        try {
            command.writeTo(requests);
        } catch (IOException gone) {
            // the command has ended, and its output says why
            return;
        }
    }

    /** Waits for the answer to a request, and meanwhile reports in the build's log that the test is still being measured. */
    PostageCommand.Answer ask(PostageCommand command) throws InterruptedException {
        send(command);
        Progress progress = new Progress(command.test());
        List<String> text = new ArrayList<>();
        for (Optional<String> line = next(progress); line.isPresent(); line = next(progress)) {
            if (line.get().startsWith(EXIT_CODE)) {
                return answer(Integer.parseInt(line.get().substring(EXIT_CODE.length())), text);
            } else if (line.get().startsWith(PROGRESS)) {
                progress.where = " " + line.get().substring(PROGRESS.length());
            } else {
                text.add(line.get());
            }
        }
        // no answer is never a pass
        return answer(Math.max(1, process.waitFor()), text);
    }

    private Optional<String> next(Progress progress) throws InterruptedException {
        while (true) {
            Optional<String> line = lines.poll(progress.dueNs - System.nanoTime(), TimeUnit.NANOSECONDS);
            if (line != null) {
                return line;
            }
            progress.report();
        }
    }

    private static PostageCommand.Answer answer(int exitCode, List<String> text) {
        return new PostageCommand.Answer(exitCode, String.join("\n", text).strip());
    }

    /** Whether it can take another request. */
    boolean isAlive() {
        return process.isAlive();
    }

    /** Lets the command end its shared JVMs and save its cache, and waits for that. */
    void close() throws InterruptedException {
        try {
            requests.close();
            process.waitFor(CLOSING_SECONDS, TimeUnit.SECONDS);
        } catch (IOException gone) {
            // it has already ended
        } finally {
            destroy();
        }
    }

    /** Ends the command, which takes its measured JVMs with it. */
    void destroy() {
        process.destroy();
    }

    private static ProcessBuilder command() throws IOException {
        boolean windows =
                System.getProperty("os.name", "").toLowerCase(Locale.ROOT).startsWith("windows");
        Path java = Path.of(System.getProperty("java.home"), "bin", windows ? "java.exe" : "java");
        ProcessBuilder command = new ProcessBuilder(
                java.toString(),
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-jar",
                PostageJar.file(System.getenv()).toString(),
                "test-method");
        // these may load an agent, such as one for coverage
        command.environment().keySet().removeAll(List.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS"));
        return command;
    }

    /** The wait for one answer. */
    private static final class Progress {
        private final String test;
        private final long startNs = System.nanoTime();
        private long dueNs = startNs + TimeUnit.SECONDS.toNanos(PROGRESS_SECONDS);
        private String where = "";

        Progress(String test) {
            this.test = test;
        }

        void report() {
            long seconds = TimeUnit.NANOSECONDS.toSeconds(dueNs - startNs);
            dueNs += TimeUnit.SECONDS.toNanos(PROGRESS_INTERVAL_SECONDS);
            if (!test.isEmpty() && !"off".equals(System.getenv("POSTAGE_PROGRESS"))) {
                BuildLog.print("Measuring " + test + where + " (" + seconds + " s so far)");
            }
        }
    }
}
