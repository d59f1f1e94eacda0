package dev.postage.report.compare.builds;

import dev.postage.report.compare.builds.BuildExchange.Fact;
import dev.postage.report.compare.tools.FileTree;
import dev.postage.report.document.text.PlainText;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

/**
 * Reports what a running build is doing. It reads the facts and Surefire's reports rather than the build's
 * output, which the user's options can silence.
 */
final class BuildWatcher implements AutoCloseable {
    private static final long PERIOD_MS = 500;
    private static final Pattern TEST_CASE = Pattern.compile("<testcase ");

    private final Path facts;
    private final Steps steps;
    private final String testingStep;
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
    private final Set<Path> reportFolders = new HashSet<>();
    private final Map<Path, Report> reports = new HashMap<>();
    private long position;
    private long outcomes;
    private String running = "";
    private boolean testing;
    private boolean closed;

    private record Report(long bytes, long tests) {}

    /** @param testingStep the step that begins with the first tests */
    BuildWatcher(BuildExchange exchange, Steps steps, String testingStep) {
        this.facts = exchange.factsFile();
        this.steps = steps;
        this.testingStep = testingStep;
    }

    /** Watches on a thread of its own until it is closed. */
    @SuppressWarnings("FutureReturnValueIgnored") // progress that stops does no harm to the build
    void start() {
        timer.scheduleWithFixedDelay(this::poll, PERIOD_MS, PERIOD_MS, TimeUnit.MILLISECONDS);
    }

    synchronized void poll() {
        try {
            readNewFacts();
            for (Path folder : reportFolders) {
                readReports(folder);
            }
        } catch (IOException | UncheckedIOException e) {
            // the build is moving its files, so the next poll catches up
            return;
        }
        if (testing && !closed) {
            long done = outcomes
                    + reports.values().stream().mapToLong(Report::tests).sum();
            steps.step(testingStep);
            steps.detail(PlainText.counted(done, "test") + " done" + (running.isEmpty() ? "" : ", " + running));
        } else if (!closed) {
            steps.detail(running);
        }
    }

    /** Leaves a last row that is only half written for the next poll. */
    private void readNewFacts() throws IOException {
        try (RandomAccessFile file = new RandomAccessFile(facts.toFile(), "r")) {
            byte[] bytes = new byte[(int) Math.max(0, file.length() - position)];
            file.seek(position);
            file.readFully(bytes);
            int end = new String(bytes, StandardCharsets.ISO_8859_1).lastIndexOf('\n') + 1;
            position += end;
            new String(bytes, 0, end, StandardCharsets.UTF_8)
                    .lines()
                    .flatMap(row -> Fact.parse(row).stream())
                    .forEach(this::add);
        }
    }

    private void add(Fact fact) {
        testing |= fact.key().equals("testing") || fact.key().equals("reports");
        if (fact.key().equals("reports")) {
            reportFolders.add(Path.of(fact.value()));
        } else if (fact.key().equals("outcome")) {
            outcomes++;
        } else if (fact.key().equals("running")) {
            running = "in " + fact.value();
        }
    }

    private void readReports(Path folder) throws IOException {
        for (Path file : FileTree.files(folder, "TEST-*.xml")) {
            long bytes = Files.size(file);
            // TestNG writes reports of its own to a folder below
            if (folder.equals(file.getParent())
                    && reports.getOrDefault(file, new Report(0, 0)).bytes() != bytes) {
                String text = Files.readString(file, StandardCharsets.ISO_8859_1);
                reports.put(
                        file,
                        new Report(bytes, TEST_CASE.matcher(text).results().count()));
            }
        }
    }

    @Override
    public synchronized void close() {
        closed = true;
        timer.shutdown();
    }
}
