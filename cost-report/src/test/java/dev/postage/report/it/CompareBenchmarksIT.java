package dev.postage.report.it;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compares benchmarks between two commits that both break them, and between releases of a library. */
@Tag("ci")
final class CompareBenchmarksIT {
    @TempDir
    private Path folder;

    @Test
    void failsIfABenchmarkOverflowsTheStackOnBothSides() throws Exception {
        ShopProject shop = new ShopProject(folder);
        shop.build(/* maven= */ true, "");
        shop.dependOn("org.openjdk.jmh:jmh-generator-annprocess:" + JmhProject.NEWEST);
        String source = JmhProject.source("@Benchmark public int deep() { return 1 + deep(); }");
        shop.write("src/main/java/shop/Base.java", "package shop; public class Base {}");
        shop.write("src/main/java/shop/Bench.java", source);
        shop.commit();
        shop.write("src/main/java/shop/Bench.java", source.replace("1 +", "2 +"));

        assertThat(shop.compareIn(".").ends(1).out()).contains("StackOverflowError", "also fails with");
    }

    @Test
    void comparesTwoReleasesOfALibrary(@TempDir Path home) throws Exception {
        JmhProject project = new JmhProject(folder, JmhProject.NEWEST);
        Files.writeString(folder.resolve("Bench.java"), JmhProject.source("""
                io.micrometer.core.instrument.Timer timer = new io.micrometer.core.instrument.simple.SimpleMeterRegistry().timer("orders");
                @Benchmark public void records() { timer.record(1, java.util.concurrent.TimeUnit.SECONDS); }
                @Benchmark public Object idles() { return new int[4]; }
                """).replace(" extends Base", ""));
        String classPath =
                project.jars() + File.pathSeparator + JmhProject.jar("jmh-generator-annprocess-" + JmhProject.NEWEST);
        String command = "upgrade --sources Bench.java io.micrometer:micrometer-core 1.5.1 1.6.0 -- -cp " + classPath
                + " org.openjdk.jmh.Main";

        CommandLineRun run = CommandLineRun.of(
                folder, RememberingMaven.install(home), console -> console.execute(command.split(" ")));

        assertThat(run.ends(3).out())
                .contains("shop.Bench#records", "TimeWindowMax.record(TimeWindowMax.java:69)", "1 pass", "1 fail");
    }
}
