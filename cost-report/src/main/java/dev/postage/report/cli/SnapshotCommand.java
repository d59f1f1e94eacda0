package dev.postage.report.cli;

import dev.postage.agent.counts.HandlerRow;
import dev.postage.report.config.selection.UsageException;
import dev.postage.report.console.Console;
import dev.postage.report.console.Progress;
import dev.postage.report.document.text.PlainText;
import dev.postage.report.verdict.ExitCode;
import dev.postage.report.watch.Instances;
import dev.postage.report.watch.LiveSnapshot;
import dev.postage.report.watch.SnapshotFiles;
import dev.postage.report.watch.costs.ServiceTotals;
import dev.postage.report.watch.output.PrometheusText;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code postage snapshot}: saves the counts of a running service, or the difference of two snapshots. */
@Command(
        name = "snapshot",
        description =
                "Saves the counts of a service that runs with -javaagent:postage.jar, for 'postage read' or Prometheus. The service keeps running.",
        customSynopsis = "postage snapshot [OPTIONS] FILE|FOLDER...",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            "0:the snapshot was written",
            "1:there were no requests, the snapshots do not match, or a file could not be read or written",
            "2:invalid usage"
        },
        footerHeading = "%nExamples:%n",
        footer = {
            "  postage snapshot counts -o before",
            "  postage snapshot counts --since before -o load && postage read load",
            "  postage snapshot counts --prometheus postage.prom"
        })
final class SnapshotCommand implements Callable<Integer> {
    private final Console console;

    @Parameters(
            arity = "1..*",
            paramLabel = "FILE",
            description = "The agent's counts files or saved snapshots, or folders that contain them.")
    private List<Path> files = new ArrayList<>();

    @Option(
            names = {"-o", "--output"},
            paramLabel = "FOLDER",
            description =
                    "Save a counts file for each JVM in this folder. A single JVM can also be saved as NAME.counts.")
    private Optional<Path> output = Optional.empty();

    @Option(
            names = "--since",
            paramLabel = "SNAPSHOT",
            description = "Save only what has happened since this saved snapshot.")
    private Optional<Path> since = Optional.empty();

    @Option(
            names = "--for",
            paramLabel = "TIME",
            description = "Wait for this long, such as 30s or 5min, and save only what happens meanwhile.")
    private Optional<Duration> period = Optional.empty();

    @Option(
            names = "--prometheus",
            paramLabel = "FILE|-",
            description = "Write the totals in Prometheus's text format; '-' is standard output.")
    private Optional<Path> prometheus = Optional.empty();

    SnapshotCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        requireValidOptions();
        console.requireWritable(List.of(prometheusFile()));
        Instances service = Instances.named(console.directory(), files);
        LiveSnapshot snapshot = output.isPresent() ? save(service, output.get()) : take(service);
        if (prometheus.isPresent()) {
            export(snapshot.totals());
        }
        return ExitCode.WITHIN_LIMITS.code();
    }

    private void requireValidOptions() {
        if (output.isEmpty() && prometheus.isEmpty()) {
            throw new UsageException("say where to write the snapshot, with -o FOLDER or --prometheus FILE");
        }
        if (since.isPresent() && period.isPresent()) {
            throw new UsageException("--since and --for both set the start of the period. Use only one of them");
        }
        if (prometheus.isPresent() && isDifference()) {
            throw new UsageException(
                    "Prometheus needs totals, and computes differences itself. Use --prometheus without --since and --for");
        }
    }

    private boolean isDifference() {
        return since.isPresent() || period.isPresent();
    }

    private LiveSnapshot save(Instances service, Path name) throws IOException, InterruptedException {
        Instances earlier = since.isPresent() ? Instances.named(console.directory(), List.of(since.get())) : service;
        SnapshotFiles target = new SnapshotFiles(console.directory().resolve(name), List.of(service, earlier));
        LiveSnapshot snapshot = isDifference() ? difference(earlier, service) : take(service);
        if (snapshot.isEmpty()) {
            throw new IOException(
                    isDifference()
                            ? "nothing was saved, because no request ended between the two snapshots"
                            : "nothing was saved, because no JVM has reported a request. Send one first, and check that the agent does not have snapshots=off");
        }
        target.write(snapshot);
        console.err().println("Saved " + summary(snapshot.totals().values()) + " in " + name);
        return snapshot;
    }

    private static String summary(Collection<ServiceTotals> jvms) {
        long requests = jvms.stream()
                .flatMap(jvm -> jvm.requests().entrySet().stream())
                .filter(row -> !HandlerRow.is(row.getKey()))
                .mapToLong(row -> row.getValue().all().count())
                .sum();
        return PlainText.counted(requests, "request") + " of " + PlainText.counted(jvms.size(), "JVM");
    }

    private LiveSnapshot difference(Instances earlier, Instances service) throws IOException, InterruptedException {
        long startNs = System.nanoTime();
        LiveSnapshot before = take(earlier);
        if (period.isPresent()) {
            TimeUnit.NANOSECONDS.sleep(period.get().toNanos() - (System.nanoTime() - startNs));
        } else if (before.isEmpty()) {
            throw new IOException(
                    since.orElseThrow() + " holds no snapshot of a service. Save one with 'postage snapshot -o'");
        }
        return take(service).since(before, this::note);
    }

    private LiveSnapshot take(Instances instances) throws IOException, InterruptedException {
        Progress.Activity activity = console.progress().begin("waiting for a snapshot");
        try (activity) {
            return LiveSnapshot.take(instances, output.isPresent(), this::note);
        }
    }

    /** Exports the metrics. Even an empty text is written, so that the series of earlier JVMs end. */
    private void export(Map<String, ServiceTotals> jvms) throws IOException {
        if (jvms.isEmpty()) {
            note("there are no metrics, because no JVM has reported a request");
        }
        jvms.values().stream()
                .flatMap(jvm -> jvm.problems().stream())
                .distinct()
                .forEach(this::note);
        if (prometheusFile().isPresent()) {
            console.write(prometheus, () -> PrometheusText.of(jvms));
        } else {
            console.out().print(PrometheusText.of(jvms));
        }
    }

    private Optional<Path> prometheusFile() {
        return prometheus.filter(file -> !file.toString().equals("-"));
    }

    private void note(String text) {
        console.note(PlainText.printable(text));
    }
}
