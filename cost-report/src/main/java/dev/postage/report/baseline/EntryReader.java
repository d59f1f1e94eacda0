package dev.postage.report.baseline;

import dev.postage.report.baseline.Recorded.CoverageSize;
import dev.postage.report.baseline.syntax.Fields;
import dev.postage.report.baseline.syntax.Line;
import dev.postage.report.cost.Figures;
import dev.postage.report.cost.Spread;
import dev.postage.report.runs.Allocation;
import dev.postage.report.runs.Counts;
import dev.postage.report.runs.MethodKey;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/** Reads the entry of one scenario from its section and from the section that all scenarios share. */
final class EntryReader {
    private final EntrySection own;
    private final long messages;
    private final Settings settings;
    private final Columns columns;

    /** @param settings reads what the section inherits */
    EntryReader(EntrySection own, Function<EntrySection, Settings> settings) {
        this.own = own;
        Fields count = own.one("messages");
        this.messages = count.number(1);
        count.end();
        this.settings = settings.apply(own);
        this.columns = this.settings.columns();
    }

    Recorded read() {
        Counts steady = columns.read(own.one("steady"), messages);
        MetricLines builtIn = MetricLines.read(own, columns, messages, steady);
        WorkLine work = WorkLine.read(own, columns, messages);
        boolean wholeRuns = Stream.of("cold", "run", "uncounted").anyMatch(own::has);
        Figures figures = new Figures(
                messages,
                steady.plus(builtIn.steady()).plus(work.steady()),
                wholeRuns ? wholeRun("cold") : Counts.ZERO,
                wholeRuns ? wholeRun("run") : Counts.ZERO,
                settings.metrics());

        RecordedScope scope =
                new RecordedScope(settings.metadata(), wholeRuns ? coverage() : CoverageSize.NONE, Set.of());
        RecordedBreakdown breakdown =
                new RecordedBreakdown(methods(), types(), work.prices(), SourceLineFormat.read(own, columns, messages));
        Spread spread = spread(steady).plus(builtIn.lowest(), builtIn.highest()).plus(work.lowest(), work.highest());
        return new Recorded(figures, spread, SizeLines.read(own, figures), breakdown, scope, settings.limits());
    }

    private Spread spread(Counts steady) {
        if (!own.has("lowest") && !own.has("highest")) {
            return Spread.none(steady);
        }
        return new Spread(columns.read(own.one("lowest"), messages), columns.read(own.one("highest"), messages), 2);
    }

    private Counts wholeRun(String kind) {
        Fields fields = own.one(kind);
        Counts counts = columns.read(fields, 1);
        if (counts.any(value -> value < 0)) {
            throw fields.damaged(Line.quote(fields.line().text()) + " has a negative count");
        }
        return counts;
    }

    private CoverageSize coverage() {
        Fields fields = own.one("uncounted");
        CoverageSize coverage = new CoverageSize(0, fields.number(0), fields.number(0), fields.number(0));
        fields.end();
        return coverage;
    }

    private SortedMap<MethodKey, Counts> methods() {
        SortedMap<MethodKey, Counts> methods = new TreeMap<>();
        for (Fields fields : own.all("method")) {
            methods.put(new MethodKey(fields.name(), fields.name(), fields.name()), columns.read(fields, messages));
        }
        for (Fields fields : own.all("package")) {
            methods.put(PackageSummary.ofPackage(fields.name()), columns.read(fields, messages));
        }
        return methods;
    }

    private SortedMap<String, Allocation> types() {
        SortedMap<String, Allocation> types = new TreeMap<>();
        for (Fields fields : own.all("type")) {
            types.put(fields.name(), new Allocation(fields.total(messages), fields.total(messages)));
            fields.end();
        }
        return types;
    }
}
