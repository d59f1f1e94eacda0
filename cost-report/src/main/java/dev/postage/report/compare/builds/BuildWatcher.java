package dev.postage.report.compare.builds;

import dev.postage.report.compare.builds.BuildExchange.Fact;
import dev.postage.report.console.Steps;
import dev.postage.report.document.text.PlainText;
import java.io.File;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

/**
 * Reports what a running build is doing. It reads the facts and Surefire's reports rather than the build's
 * output, which the user's options can silence. It also ends {@link HungJvms}.
 */
final class BuildWatcher implements AutoCloseable {
    private static final long PERIOD_MS = 500;
    private static final int READ_PER_POLL = 20;
    private static final int LISTED_PER_POLL = 200;
    private static final Pattern TEST_CASE = Pattern.compile("<testcase ");

    private final BuildExchange exchange;
    private final Path facts;
    private final Steps steps;
    private final String testingStep;
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
    private final Set<File> reportFolders = new HashSet<>();
    private final Map<File, Report> reports = new LinkedHashMap<>();
    private final SlowTests slowTests;
    private int read;
    private int polls;
    private long position;
    private long done;
    private String running = "";
    private Optional<Path> tested = Optional.empty();
    private boolean testing;
    private boolean closed;

    private record Report(long bytes, long tests) {}

    /** @param testingStep the step that begins with the first tests */
    BuildWatcher(BuildExchange exchange, Steps steps, String testingStep) {
        this.exchange = exchange;
        this.facts = exchange.factsFile();
        this.slowTests = new SlowTests(exchange.runningTests());
        this.steps = steps;
        this.testingStep = testingStep;
    }

    /** Watches on a thread of its own until it is closed. */
    @SuppressWarnings("FutureReturnValueIgnored") // progress that stops does no harm to the build
    void start() {
        timer.scheduleWithFixedDelay(this::poll, PERIOD_MS, PERIOD_MS, TimeUnit.MILLISECONDS);
    }

    synchronized void poll() {
        String place;
        try {
            readNewFacts();
            place = slowTests.poll().map(test -> "in " + test).orElse(running);
            if (++polls % (1 + reports.size() / LISTED_PER_POLL) == 0) {
                reportFolders.forEach(this::findReports);
            }
            readReports();
            if (tested.isPresent() && !closed) {
                HungJvms.stop(exchange, tested.get());
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return;
        } catch (IOException _) {
            // the build is moving its files, so the next poll catches up
            return;
        }
        if (testing && !closed) {
            steps.step(testingStep);
            steps.detail(PlainText.counted(done, "test") + " done" + (place.isEmpty() ? "" : ", " + place));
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
        if (fact.key().equals("testing")) {
            tested = Optional.of(fact.module());
        } else if (fact.key().equals("reports")) {
            reportFolders.add(new File(fact.value()));
        } else if (fact.key().equals("running")) {
            running = "in " + fact.value();
        }
        done += fact.key().equals("outcome") ? 1 : 0;
    }

    private void findReports(File folder) {
        File[] files = folder.listFiles((_, name) -> name.startsWith("TEST-") && name.endsWith(".xml"));
        for (File file : files == null ? new File[0] : files) {
            reports.putIfAbsent(file, new Report(0, 0));
        }
    }

    /** Looks only at the next few, and again at the latest, which may have been half written. */
    private void readReports() throws IOException {
        int first = Math.max(0, read - READ_PER_POLL);
        read = Math.min(read + READ_PER_POLL, reports.size());
        for (File file : reports.keySet().stream().limit(read).skip(first).toList()) {
            long bytes = file.length();
            if (bytes > reports.get(file).bytes()) {
                String text = Files.readString(file.toPath(), StandardCharsets.ISO_8859_1);
                long tests = TEST_CASE.matcher(text).results().count();
                done += tests - reports.put(file, new Report(bytes, tests)).tests();
            }
        }
    }

    @Override
    public synchronized void close() {
        closed = true;
        timer.shutdown();
    }
}
