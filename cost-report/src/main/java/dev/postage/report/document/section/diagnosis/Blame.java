package dev.postage.report.document.section.diagnosis;

import dev.postage.report.cost.Metric;
import dev.postage.report.cost.MetricId;
import dev.postage.report.cost.MetricType;
import dev.postage.report.cost.waste.LibraryCalls;
import dev.postage.report.document.layout.Content;
import dev.postage.report.document.layout.Text;
import dev.postage.report.document.section.table.MethodTables;
import dev.postage.report.document.text.Breaches;
import dev.postage.report.document.text.CompiledNotes;
import dev.postage.report.document.text.LineFormatter;
import dev.postage.report.document.text.MetricFormatter;
import dev.postage.report.document.text.PlainText;
import dev.postage.report.result.Measured;
import dev.postage.report.result.SourceLines;
import dev.postage.report.runs.LineCost;
import dev.postage.report.verdict.Culprits;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Names the lines that explain most of the growth, right below the headline of a failure or a notice.
 *
 * @param culprits the lines blamed for the growth of the steady cost or of the cold start
 */
record Blame(Measured measured, Culprits culprits) {
    /** The columns that a terminal line has left for the names on a path. */
    private static final int PATH_WIDTH = 110;

    private static final String CALLS = " > ";

    /** A second line is named with the first if it has a third of the first's growth. */
    private static final int RIVAL_DIVISOR = 3;

    static Blame of(Measured measured) {
        return new Blame(measured, measured.culprits());
    }

    /** The line responsible for a cold start that has a notice, or that broke a limit along with the steady cost. */
    static Content atStartup(Measured measured) {
        Culprits startup = measured.sourceLines().flatMap(SourceLines::startup).orElse(Culprits.NONE);
        List<String> named =
                of(measured).named().stream().map(LineCost::position).toList();
        if (startup.lines().stream().limit(1).anyMatch(line -> named.contains(line.position()))) {
            return new Content();
        }
        Blame blame = new Blame(measured, startup);
        if (startup.lines().isEmpty()
                || (startup.compared() && Breaches.ranked(measured).isEmpty())) {
            return blame.opening();
        }
        Text introduction = Text.of(startup.compared() ? "At startup, " : "The likeliest line at startup: ");
        return new Content()
                .paragraph(introduction.then(blame.text(startup.lines().getFirst())));
    }

    /** One or two lines, and the call path of the first. Empty unless they are known to have grown. */
    Content opening() {
        List<LineCost> named = named();
        boolean waits = LineFormatter.leadingMetric(measured, culprits).type() == MetricType.SOCKET_ROUND_TRIPS;
        Content content = new Content();
        named.forEach(line -> {
            content.paragraph(text(line));
            if (line.equals(named.getFirst())) {
                List<String> below = line.callees().stream()
                        .dropWhile(name -> (line.description() + " ").contains(" " + name + " "))
                        .filter(name -> !waits || !LibraryCalls.isTransport(name))
                        .toList();
                content.indented(path("via ", line.callers(), true).add(path("into ", below, false)));
            }
        });
        return content;
    }

    /** Whether the lines come from two call trees, and so show where the versions part. */
    boolean hasPaths() {
        return culprits.lines().stream()
                .anyMatch(line -> !line.callers().isEmpty() || !line.callees().isEmpty());
    }

    /** The lines that the {@link #opening} leaves out. */
    List<Text> rest() {
        List<LineCost> named = named();
        return ranked().stream()
                .filter(line -> !named.contains(line))
                .map(this::text)
                .toList();
    }

    List<LineCost> named() {
        List<LineCost> ranked = culprits.compared() ? ranked() : List.of();
        MetricId metric = LineFormatter.leadingMetric(measured, culprits);
        // if another metric leads, the line responsible for the work is the second one
        MetricId second = !culprits.cold() && MetricFormatter.broken(measured).contains(Metric.INSTRUCTIONS)
                ? Metric.INSTRUCTIONS
                : metric;
        Stream<LineCost> rivals = Stream.of(second, metric)
                .flatMap(each -> MethodTables.largestFirst(ranked, LineCost::counts, each).stream()
                        .filter(line -> each.of(line.counts())
                                > Math.max(0, each.of(ranked.getFirst().counts()) / RIVAL_DIVISOR)));
        return Stream.concat(ranked.stream().limit(1), rivals)
                .distinct()
                .limit(2)
                .toList();
    }

    private List<LineCost> ranked() {
        return culprits.cold()
                ? culprits.lines()
                : MethodTables.largestFirst(culprits.lines(), LineCost::counts, Breaches.leadingMetric(measured));
    }

    private Text text(LineCost line) {
        Text text = Text.code(line.position())
                .then(LineFormatter.afterPosition(measured, culprits, line)
                        + (isOfAllSteadyMessages() ? CompiledNotes.afterLine(measured, line) : ""));
        return line.mostlyAt()
                .map(other -> text.then(", mostly where ")
                        .thenCode(other.position())
                        .then(other.description().isEmpty() ? " runs" : LineFormatter.description(other)))
                .orElse(text);
    }

    /** The compiled bytes are a mean, which would not fit the amounts of the cold start or of a few messages. */
    private boolean isOfAllSteadyMessages() {
        return !culprits.cold()
                && Breaches.ranked(measured).stream()
                        .noneMatch(check -> check.limit().measure().isOfSomeMessages());
    }

    /** A long path keeps the methods next to the line, and the last two: the last is often a general JDK method. */
    private static Content path(String introduction, List<String> methods, boolean endsAtLine) {
        List<String> shown = methods;
        for (int cut = 1; cut < methods.size() - 1 && PlainText.width(String.join(CALLS, shown)) > PATH_WIDTH; cut++) {
            int from = endsAtLine ? 0 : Math.max(1, methods.size() - 2 - cut);
            shown = new ArrayList<>(methods);
            shown.subList(from, from + cut).clear();
            shown.add(from, "...");
        }
        return shown.isEmpty()
                ? new Content()
                : new Content().paragraph(Text.of(introduction).thenCode(String.join(CALLS, shown)));
    }
}
