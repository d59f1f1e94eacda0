package dev.postage.agent.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;

import dev.postage.agent.counts.CodeCounts;
import dev.postage.agent.counts.CountsReader;
import dev.postage.agent.counts.MethodName;
import dev.postage.agent.counts.PointCounts;
import dev.postage.agent.counts.RawCounts;
import dev.postage.agent.counts.ServiceCounts;
import dev.postage.agent.it.ShopRun.Row;
import dev.postage.agent.services.ThreadedSuite;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A test owns the work that it hands to other threads, even while others use the same pools. */
@Tag("each-jdk")
@Tag("ci")
class ThreadedTestsIT {
    private static final String SUITE = ThreadedSuite.class.getName();

    @TempDir
    private Path folder;

    private final Map<String, Row> rows = new HashMap<>();
    private final Map<String, CodeCounts.HandedOver> handedOver = new HashMap<>();

    @Test
    void chargesEachTestForItsOwnWork() throws IOException {
        check(run(""));
    }

    @Test
    void doesTheSameWithCallPaths() throws IOException {
        check(run(",tree=on"));
    }

    private void check(RawCounts counts) {
        assertThat(counts.coverage().failed()).isEmpty();
        assertThat(rows)
                .containsOnly(
                        parallel("submits", 2),
                        parallel("forgets", 3),
                        parallel("startsThread", 1),
                        parallel("addsStages", 3),
                        parallel("streams", 100),
                        parallel("meetsTimeout", 1),
                        parallel("startsListener", 0),
                        parallel("listen", 2),
                        once("initialises", 0),
                        once("startsWorker", 1),
                        once("usesWorker", 0),
                        entry("isDropped", Row.each(2, 0)),
                        once("followsDropped", 1),
                        once("abandonsThread", 1),
                        once("isAbandoned", 1));
        assertThat(handedOver.keySet())
                .filteredOn(test -> handedOver.get(test).unfinished())
                .containsOnly("abandonsThread", "isAbandoned");
        assertThat(handedOver.get("initialises").details().firstOneTime().bytes())
                .isGreaterThan(10_000_000);
        assertThat(handedOver.get("meetsTimeout").details().uses())
                .extracting(use -> counts.code().orElseThrow().units().get(use.unit()))
                .contains(new CodeCounts.Method(new MethodName(SUITE, "work", "()V")));
        assertThat(counts.service().orElseThrow().rows()).noneMatch(ServiceCounts.Row::nested);
    }

    private RawCounts run(String options) throws IOException {
        Path out = folder.resolve("suite.counts");
        String agent = "-javaagent:%s=out=%s,metrics=calls(%3$s#work),test=@%3$s$Check,delivery=%3$s#listen"
                .formatted(ChildRun.AGENT, out, SUITE);
        List<String> command = List.of(
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                agent + options,
                "-cp",
                System.getProperty("java.class.path"),
                SUITE);
        assertThat(ChildJvm.run(TestJdk.tested(), command, folder)).isEqualTo(new ChildJvm.Ended(0, "", ""));
        RawCounts counts = CountsReader.read(out);
        rows.putAll(ShopRun.rows(counts));
        for (int i = 0; i < counts.points().size(); i++) {
            String test = counts.points().get(i).sourceName();
            counts.code().orElseThrow().points().get(i).handedOver().ifPresent(work -> add(test, work));
        }
        return counts;
    }

    private void add(String test, CodeCounts.HandedOver work) {
        Row own = rows.get(test);
        handedOver.put(test, work);
        rows.put(
                test,
                new Row(
                        own.requests(),
                        own.calls() + calls(work.first()) + calls(work.later()),
                        calls(work.lowest()),
                        calls(work.highest())));
    }

    private static long calls(PointCounts.Cost cost) {
        return ShopRun.calls(cost.extra());
    }

    private static Map.Entry<String, Row> parallel(String test, long calls) {
        return entry(test, Row.each(ThreadedSuite.RUNS, calls));
    }

    private static Map.Entry<String, Row> once(String test, long calls) {
        return entry(test, new Row(1, calls, 0, 0));
    }
}
