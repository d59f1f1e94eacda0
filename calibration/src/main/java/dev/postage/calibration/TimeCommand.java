package dev.postage.calibration;

import dev.postage.calibration.catalog.Catalog;
import dev.postage.calibration.data.Timing;
import dev.postage.calibration.timing.WorkloadTimer;
import dev.postage.calibration.workload.Definition;
import dev.postage.calibration.workload.Role;
import dev.postage.report.launch.LaunchException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.Callable;
import org.openjdk.jmh.runner.RunnerException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "time", description = "Times the workloads with JMH and appends the results to data/times.tsv.")
final class TimeCommand implements Callable<Integer> {
    @Mixin
    SourceTree tree = new SourceTree();

    @Mixin
    Jdk jdk = new Jdk();

    @Option(names = "--resume", description = "Skip the workloads that already have a time on this JDK.")
    boolean resume;

    @Option(names = "--length", paramLabel = "FACTOR", description = "Multiplies the length of each run. Default: 1.")
    double length = 1;

    @Parameters(paramLabel = "WORKLOAD", description = "Default: all on JDK 17, and the held-out ones on other JDKs.")
    List<String> names = new ArrayList<>();

    @Override
    public Integer call() throws IOException, LaunchException {
        WorkloadTimer timer =
                new WorkloadTimer(jdk.java().executable(), jdk.java().feature(), length);
        boolean failed = false;
        for (Definition workload : selected()) {
            try {
                Timing timing = timer.time(workload);
                tree.times().append(timing);
                print(workload, timing);
            } catch (RunnerException e) {
                System.err.println(workload.name() + " failed:");
                e.printStackTrace(System.err);
                failed = true;
            }
        }
        return failed ? 1 : 0;
    }

    private List<Definition> selected() throws IOException, LaunchException {
        Set<String> done = resume ? tree.times().timesNs(jdk.java().feature()).keySet() : Set.of();
        List<Definition> asked = names.isEmpty()
                ? jdk.workloads()
                : names.stream().map(Catalog::named).toList();
        return asked.stream()
                .filter(workload -> !done.contains(workload.name()))
                .toList();
    }

    /** Shows only the noise of a held-out workload, so that nobody tunes the model to its time. */
    private static void print(Definition workload, Timing timing) {
        String time =
                workload.role() == Role.FIT ? String.format(Locale.ROOT, "%,.1f ns", timing.timeNs()) : "held out";
        double noisePercent = 100 * (timing.medianNs() / timing.timeNs() - 1);
        System.out.printf(Locale.ROOT, "%-26s %14s   median +%.0f %%%n", workload.name(), time, noisePercent);
    }
}
