package dev.postage.calibration;

import dev.postage.calibration.counting.CountedJvm;
import dev.postage.calibration.counting.SteadyWork;
import dev.postage.calibration.data.Quantities;
import dev.postage.calibration.workload.Definition;
import dev.postage.report.launch.JavaHome;
import dev.postage.report.launch.LaunchException;
import dev.postage.report.runs.RunException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(name = "count", description = "Counts the workloads with the agent and writes data/counts-JDK.tsv.")
final class CountCommand implements Callable<Integer> {
    @Mixin
    SourceTree tree = new SourceTree();

    @Mixin
    Jdk jdk = new Jdk();

    @Option(
            names = "--reuse",
            description =
                    "Start no JVM, and read the last counts file again. This is enough if the agent has not changed.")
    boolean reuse;

    @Override
    public Integer call() throws IOException, LaunchException, RunException, InterruptedException {
        JavaHome java = jdk.java();
        Path countsFile = tree.countsFile(java.feature());
        if (!reuse) {
            Files.createDirectories(countsFile.getParent());
            CountedJvm.count(java, jdk.workloads(), countsFile);
        }
        SteadyWork work = new SteadyWork(countsFile);
        List<Quantities> rows = new ArrayList<>();
        for (Definition workload : jdk.workloads()) {
            rows.add(work.of(workload.name()));
        }
        tree.quantities(java.feature()).write(rows);
        System.out.println("Counted " + rows.size() + " workloads on JDK " + java.feature());
        return 0;
    }
}
