package dev.postage.junit.it;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests with {@code @MessageCost} that call a server in their own JVM. */
@Tag("ci")
class ServerIT {
    private static final String TEST = "--select-method=dev.postage.junit.samples.ServerCosts#";

    @TempDir
    private Path project;

    @Test
    void countsWhatARequestHandsOverAndNamesTheLineThatGrew() throws IOException, InterruptedException {
        Files.createDirectories(project.resolve("src/test"));
        Console.Ended saved = Console.local(project).run(List.of(), TEST + "order");
        Console.Ended grown = Console.local(project).run(List.of("-Dreceipts=3"), TEST + "order");

        assertThat(saved.exitCode()).as(saved.out()).isZero();
        assertThat(saved.out()).contains("Baseline saved", "The server also handled GET /health.");
        assertThat(grown.failureOf("order"))
                .contains("3.0 calls(dev.postage.junit.samples.ServerCosts#print) per message exceeds the limit of 1.0")
                .contains("ServerCosts.printReceipts(ServerCosts.java:");
    }

    @Test
    void saysWhyTheServerIsNotCounted() throws IOException, InterruptedException {
        Console.Ended ended = Console.onBuildServer(project)
                .run(List.of(), TEST + "misspelt", TEST + "silent", TEST + "both", TEST + "client");

        assertThat(ended.failureOf("misspelt"))
                .contains("no request matches \"GET /order\"", "GET /health, GET /orders");
        assertThat(ended.failureOf("silent")).contains("the JVM handled no requests");
        assertThat(ended.failureOf("both")).contains("has both 'requests' and 'inside'");
        assertThat(ended.out()).contains("Only the client's side of this test's HTTP calls is counted");
    }
}
