package dev.postage.frameworks.clients;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.agent.counts.MetricCount;
import dev.postage.agent.counts.PointCounts;
import dev.postage.agent.counts.RawCounts;
import dev.postage.agent.sites.BuiltInMetric;
import dev.postage.frameworks.ServiceRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compares {@code http.calls} with the requests that servers received from each client. */
class HttpCallsIT {
    private static RawCounts counts;
    private static List<String> received;
    private static List<PointCounts> callers;

    @BeforeAll
    static void run(@TempDir Path folder) throws IOException, InterruptedException {
        createKeyStore(folder);
        ServiceRun run = new ServiceRun(CallingProgram.class).option("test=@" + Callers.OneCall.class.getName());
        for (String store : List.of("-Djavax.net.ssl.keyStore", "-Djavax.net.ssl.trustStore")) {
            run.flag(store + "=keys.p12").flag(store + "Password=secret");
        }
        counts = run.counts(folder);
        received = Files.readAllLines(folder.resolve(CallingProgram.LOG));
        callers = counts.points().stream()
                .filter(test -> test.className().equals(Callers.class.getName()))
                .toList();
    }

    @Test
    void countsEachCallOnceOnTheCallersThread() {
        assertThat(callers)
                .hasSize(19)
                .allSatisfy(caller -> assertThat(calls(caller.first()) + calls(caller.later()))
                        .as(caller.sourceName())
                        .isEqualTo(received("/moved/", caller) + received("/direct/", caller))
                        .isEqualTo(3));
    }

    @Test
    void aRedirectIsAnotherCallOnlyInVertx() {
        assertThat(callers)
                .filteredOn(caller -> received("/redirected/", caller) == 0)
                .extracting(PointCounts::sourceName)
                .allMatch(name -> name.endsWith("Minimal") || name.equals("grpc"));
        assertThat(callers)
                .filteredOn(caller -> handedOverCalls(caller) > 0)
                .singleElement()
                .satisfies(caller -> {
                    assertThat(caller.sourceName()).startsWith("vertx");
                    assertThat(handedOverCalls(caller)).isEqualTo(1);
                });
        assertThat(counts.service().orElseThrow().background()).allMatch(threads -> calls(threads.cost()) == 0);
    }

    private static long handedOverCalls(PointCounts caller) {
        return counts.code()
                .orElseThrow()
                .points()
                .get(counts.points().indexOf(caller))
                .handedOver()
                .map(work -> calls(work.first()) + calls(work.later()))
                .orElse(0L);
    }

    private static long received(String path, PointCounts caller) {
        return Collections.frequency(received, path + caller.sourceName());
    }

    private static long calls(PointCounts.Cost cost) {
        return cost.extra().stream()
                .filter(count -> count.metric() == BuiltInMetric.HTTP_CALLS.number())
                .mapToLong(MetricCount::value)
                .sum();
    }

    private static void createKeyStore(Path folder) throws IOException, InterruptedException {
        ProcessBuilder keytool = new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "keytool").toString());
        String options =
                "-genkeypair -keyalg EC -keystore keys.p12 -storepass secret -dname CN=test -ext san=ip:127.0.0.1";
        Collections.addAll(keytool.command(), options.split(" ", -1));
        assertThat(keytool.directory(folder.toFile()).start().waitFor()).isZero();
    }
}
