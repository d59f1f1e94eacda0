package dev.postage.agent.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.agent.counts.CountsReader;
import dev.postage.agent.counts.MetricCount;
import dev.postage.agent.counts.PointCounts;
import dev.postage.agent.counts.RawCounts;
import dev.postage.agent.services.ShopServer;
import dev.postage.agent.sites.BuiltInMetric;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Runs {@link ShopServer} as a user would start it, and reads how often each row has called its unit of work. */
final class ShopRun {

    static final String PROGRAM = ShopServer.class.getName();

    private ShopRun() {}

    /** The requests of a row, their calls in all, and the fewest and most calls of any but the first. */
    record Row(long requests, long calls, long fewest, long most) {

        static Row each(long requests, long calls) {
            return new Row(requests, requests * calls, calls, calls);
        }
    }

    /** Everything after {@code java}. */
    static List<String> command(Path out, String options, String... arguments) throws IOException {
        String agent = "-javaagent:%s=out=%s,%s,metrics=calls(%s#work)%s"
                .formatted(ChildRun.AGENT, out, GrowingCache.option(TestJdk.tested()), PROGRAM, options);
        List<String> command = new ArrayList<>(List.of(
                "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", agent, "-cp", ChildRun.programClassPath(), PROGRAM));
        command.addAll(List.of(arguments));
        return command;
    }

    static RawCounts counts(Path folder, String flag, String options, String... arguments) throws IOException {
        Path out = folder.resolve("shop.counts");
        List<String> command = command(out, options, arguments);
        command.add(0, flag);
        assertThat(ChildJvm.run(TestJdk.tested(), command, folder)).isEqualTo(new ChildJvm.Ended(0, "served\n", ""));
        RawCounts counts = CountsReader.read(out);
        assertThat(counts.coverage().failed()).isEmpty();
        return counts;
    }

    static Map<String, Row> rows(RawCounts counts) {
        return counts.points().stream().collect(Collectors.toMap(PointCounts::sourceName, ShopRun::row));
    }

    static Row row(PointCounts test) {
        return new Row(
                test.runs(),
                calls(test.first().extra()) + calls(test.later().extra()),
                calls(test.lowest().extra()),
                calls(test.highest().extra()));
    }

    static long calls(List<MetricCount> extra) {
        return extra.stream()
                .filter(count -> count.metric() == BuiltInMetric.COUNT)
                .mapToLong(MetricCount::value)
                .sum();
    }
}
