package dev.postage.agent.it;

import static java.util.Map.entry;
import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.agent.counts.CountsReader;
import dev.postage.agent.it.ShopRun.Row;
import dev.postage.agent.services.Bus;
import dev.postage.agent.services.BusShop;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Handlers get rows without any knowledge of the library that calls them. The names of lambda classes depend on the JDK. */
@Tag("ci")
class HandlersIT {

    private static final String PROGRAM = BusShop.class.getName();

    /** Only its second call shows that a method is a handler. */
    private static final int COUNTED = BusShop.MESSAGES - 1;

    @TempDir
    private Path folder;

    @Tag("each-jdk")
    @Test
    void givesARowToEachHandlerAndToNothingElse() throws IOException {
        assertThat(rows(",own=" + PROGRAM))
                .containsOnly(
                        entry(".AUDIT", Row.each(COUNTED, 1)),
                        entry(".handlers.orders", Row.each(COUNTED, 2)),
                        entry(".handlers.deliver", Row.each(COUNTED, 3)),
                        entry(".handlers.deliver-2 (failed)", Row.each(COUNTED, 4)),
                        entry(".refund", Row.each(COUNTED, 5)),
                        entry("$Returns.onMessage", Row.each(COUNTED, 6)),
                        entry(".handlers.anonymous.onMessage", Row.each(COUNTED, 2)),
                        entry(".handlers.poll", Row.each(COUNTED, 7)),
                        entry("$Order.ship", Row.each(COUNTED, 8)),
                        // the first batch is one run, and the others count by message
                        entry(".handlers.feed", new Row(1 + 3 * (COUNTED - 1), 3 * COUNTED, 1, 1)),
                        entry(".handlers.execute", Row.each(COUNTED, 9)));
    }

    @Tag("each-jdk")
    @Test
    void namesALambdaThatIsADeliveryPointAfterItsSource() throws IOException {
        assertThat(rows(",delivery=" + Bus.Listener.class.getName() + "#onMessage"))
                .containsEntry(".handlers.orders", Row.each(BusShop.MESSAGES, 2))
                .containsEntry(".others.direct", Row.each(BusShop.MESSAGES, 1))
                .containsEntry(".refund", Row.each(BusShop.MESSAGES, 5))
                .doesNotContainKey(".handlers.execute");
    }

    /** The rows by name, without the program's class. */
    private Map<String, Row> rows(String options) throws IOException {
        Path out = folder.resolve("bus.counts");
        String agent = "-javaagent:%s=out=%s,%s,metrics=calls(%s#unit)%s"
                .formatted(ChildRun.AGENT, out, GrowingCache.option(TestJdk.tested()), PROGRAM, options);
        List<String> command = List.of("-XX:TieredStopAtLevel=1", agent, "-cp", ChildRun.programClassPath(), PROGRAM);
        assertThat(ChildJvm.run(TestJdk.tested(), command, folder)).isEqualTo(new ChildJvm.Ended(0, "served\n", ""));
        return CountsReader.read(out).points().stream()
                .filter(test -> test.className().isEmpty())
                .collect(Collectors.toMap(test -> test.sourceName().replace(PROGRAM, ""), ShopRun::row));
    }
}
