package dev.postage.report.verdict.overall;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.agent.counts.CountsWriter;
import dev.postage.agent.counts.MethodName;
import dev.postage.agent.counts.RawCounts;
import dev.postage.report.cost.suite.SuiteCost;
import dev.postage.report.read.SuiteGate;
import dev.postage.report.read.SuiteReader;
import dev.postage.report.runs.Counts;
import dev.postage.report.sample.Sources;
import dev.postage.report.sample.Workload;
import dev.postage.report.sample.Workload.Place;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** No test can check a static initialiser, because its work is compared as startup. */
final class StaticInitialiserTest {
    private static final String SHOP = "class Shop { static int stock = SIZE; void sell() {} void open() {} }";

    @TempDir
    private Path folder;

    @Test
    void anEditedOneIsLeftUncheckedOnlyIfItNeverRan() throws Exception {
        Optional<String> name = Optional.of("main");
        SuiteGate gate = new SuiteGate(folder, List.of(), name, name, Optional.empty());
        gate.save(suite(compile(10), "<clinit>"));
        byte[] edited = compile(20);

        assertThat(gate.judge(suite(edited, "<clinit>"), Optional.empty())
                        .coverage()
                        .methods()
                        .changed())
                .isEmpty();
        assertThat(gate.judge(suite(edited, "open"), Optional.empty())
                        .coverage()
                        .methods()
                        .changed())
                .map(change -> change.key().name())
                .containsExactly("<clinit>");
    }

    private byte[] compile(int stock) throws IOException {
        return Sources.classFiles(folder, "Shop", SHOP.replace("SIZE", Integer.toString(stock)))
                .get(0);
    }

    private SuiteCost suite(byte[] shop, String runsAtStartup) throws IOException {
        RawCounts raw = new Workload(new Counts(50_000, 100, 4_000)).ofSuite(shop);
        List<MethodName> methods = raw.methods().stream()
                .map(method -> method.name().equals(Place.STARTUP.method())
                        ? new MethodName("Shop", runsAtStartup, "()V")
                        : method)
                .toList();
        CountsWriter.write(
                new RawCounts(
                        raw.fingerprint(),
                        raw.deliveries(),
                        raw.coverage(),
                        methods,
                        raw.types(),
                        raw.snapshots(),
                        raw.paths(),
                        raw.deliverers(),
                        raw.points(),
                        raw.metrics(),
                        raw.live(),
                        raw.mixes(),
                        raw.code(),
                        raw.service()),
                folder.resolve("shop.counts"));
        return SuiteReader.read(folder, List.of("shop.counts"));
    }
}
