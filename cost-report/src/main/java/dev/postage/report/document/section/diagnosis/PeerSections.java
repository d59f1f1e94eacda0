package dev.postage.report.document.section.diagnosis;

import dev.postage.report.cost.BlockedTime;
import dev.postage.report.cost.MetricId;
import dev.postage.report.cost.MetricType;
import dev.postage.report.cost.Phase;
import dev.postage.report.document.layout.Cell;
import dev.postage.report.document.layout.Content;
import dev.postage.report.document.layout.Prominence;
import dev.postage.report.document.layout.Section;
import dev.postage.report.document.layout.Table;
import dev.postage.report.document.layout.Text;
import dev.postage.report.document.layout.Tone;
import dev.postage.report.document.section.table.ItemTables;
import dev.postage.report.document.section.table.ServiceRows;
import dev.postage.report.document.text.Breaches;
import dev.postage.report.document.text.Durations;
import dev.postage.report.document.text.MetricWords;
import dev.postage.report.document.text.Numbers;
import dev.postage.report.document.text.PlainText;
import dev.postage.report.result.Measured;
import dev.postage.report.result.PeerDetails;
import dev.postage.report.result.Result;
import dev.postage.report.verdict.ItemGrowth;
import dev.postage.report.verdict.LimitCheck;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Describes socket options and the time that messages were blocked on peers. */
public final class PeerSections {
    private static final int MAX_ROWS = 5;

    /** The columns that the first line of a failure leaves for a statement. */
    private static final int ROOM_FOR_STATEMENT = 44;

    private PeerSections() {}

    /** Opens a failure that is due to an option or to waiting. */
    static List<Text> diagnosis(Measured measured) {
        List<LimitCheck> broken = measured.judgement().limits(LimitCheck.Outcome.BROKEN).stream()
                .filter(check -> check.limit().measure().phase() == Phase.STEADY)
                .toList();
        Stream<Text> delayed = broken.stream()
                .filter(check -> check.limit().measure().id().type() == MetricType.SOCKET_WRITES_DELAYED)
                .map(check -> delayedWrites(measured, check));
        Stream<Text> blocked = broken.stream()
                .filter(check -> check.limit().measure().id().type().isMeasured())
                .map(check -> blocked(measured, check));
        return Stream.concat(delayed.limit(1), blocked.limit(1)).toList();
    }

    private static Text delayedWrites(Measured measured, LimitCheck check) {
        boolean corked = measured.metricDetails()
                .peers()
                .filter(peers -> isCorked(peers.options()) && !isCorked(peers.earlierOptions()))
                .isPresent();
        String writes = Numbers.brief(check.actual());
        return Text.code(corked ? "TCP_CORK" : "TCP_NODELAY")
                .then((corked ? " is on" : " is off") + " for " + MetricWords.counted(writes, "writes")
                        + " per message, so TCP may hold data back for "
                        + (corked ? "up to 200 ms." : "40 ms or more."));
    }

    private static boolean isCorked(List<String> options) {
        return options.stream().anyMatch(kind -> kind.contains("TCP_CORK"));
    }

    private static Text blocked(Measured measured, LimitCheck check) {
        boolean inHeadline = Breaches.ranked(measured)
                .getFirst()
                .limit()
                .measure()
                .id()
                .type()
                .isMeasured();
        String instead = check.before()
                .map(before -> " instead of " + Durations.ofMicros(before))
                .orElse("");
        Text time = Text.of(
                inHeadline
                        ? "That time was measured with a clock"
                        : "A message is blocked for " + Durations.ofMicros(check.actual()) + instead + " (measured)");
        Optional<ItemGrowth> peer = grownMost(measured, BlockedTime.ON_PEERS);
        Optional<ItemGrowth> sql = grownMost(measured, BlockedTime.ON_SQL);
        if (sql.isPresent()
                && 2 * sql.get().more() >= peer.map(ItemGrowth::more).orElse(0L)) {
            return time.then(", waiting for ")
                    .thenCode(PlainText.shortened(sql.get().item(), ROOM_FOR_STATEMENT));
        }
        return peer.isPresent()
                ? time.then(", waiting for ").thenCode(peer.get().item())
                : time;
    }

    private static Optional<ItemGrowth> grownMost(Measured measured, MetricId metric) {
        return measured.metricDetails().grownItems().stream()
                .filter(item -> item.metric().equals(metric))
                .findFirst();
    }

    /** A note if connections have other options than in the baseline. Merely adding or removing a connection earns none. */
    public static List<String> changedOptions(Measured measured) {
        return measured.metricDetails().peers().stream()
                .filter(peers -> !peers.options().containsAll(peers.earlierOptions())
                        && !peers.earlierOptions().containsAll(peers.options()))
                .map(peers -> measured.name() + ": socket options changed from "
                        + onlyIn(peers.earlierOptions(), peers.options()) + " to "
                        + onlyIn(peers.options(), peers.earlierOptions()) + ".")
                .toList();
    }

    private static String onlyIn(List<String> kinds, List<String> others) {
        return PlainText.abridged(
                kinds.stream().filter(kind -> !others.contains(kind)).toList(), ", ", 2, "option");
    }

    /** The details of the peers. Only a verbose report lists every peer and statement. */
    public static Section details(Result report, boolean verbose) {
        Content content = new Content();
        for (Measured measured : report.measured()) {
            measured.metricDetails().peers().ifPresent(peers -> {
                boolean isPart = ServiceRows.wholeOf(report, measured).isPresent();
                Content details = new Content().labelled("Connections:", isPart ? List.of() : peers.options());
                details.labelled(
                        "Time blocked per message, measured on this machine and not exact:",
                        times(peers, BlockedTime.ON_PEERS, verbose));
                details.labelled("Of that, during SQL statements:", times(peers, BlockedTime.ON_SQL, verbose));
                content.labelled(measured.name(), details);
            });
        }
        return content.toSection("Peers", Tone.STRONG, Prominence.DETAIL);
    }

    private static Content times(PeerDetails peers, MetricId metric, boolean verbose) {
        Table table = Table.light().listing(metric.equals(BlockedTime.ON_SQL) ? "statement" : "peer");
        table.header().numbers("blocked").text(table.noun().word());
        peers.blocked().stream()
                .filter(item -> item.metric().equals(metric))
                .forEach(item -> table.row()
                        .numbers(Durations.ofMicros(item.steady()))
                        .add(Cell.code(ItemTables.shortened(item.item()))));
        return new Content().firstRows(table, verbose ? Integer.MAX_VALUE : MAX_ROWS);
    }
}
