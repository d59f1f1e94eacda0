package dev.postage.report.baseline;

import dev.postage.report.baseline.syntax.Fields;
import dev.postage.report.baseline.syntax.Line;
import dev.postage.report.runs.CallTreeBuilder;
import dev.postage.report.runs.Counts;
import dev.postage.report.runs.MethodKey;
import dev.postage.report.runs.TimeEstimate;
import java.util.ArrayList;
import java.util.List;

/** Reads the format that {@link CallTreeFile} describes. Each instance reads one file. */
final class CallTreeReader {
    private final List<Line> lines;
    private final CallTreeBuilder builder = new CallTreeBuilder();

    /** The calls along the previous line's path, outermost first. */
    private final List<Integer> stack = new ArrayList<>();

    private Counts total = Counts.ZERO;
    private int next = Header.LINES;

    CallTreeReader(List<Line> lines) {
        this.lines = lines;
    }

    RecordedTree read() {
        Columns columns = Header.read(lines, CallTreeFile.VERSION);
        String scenario = expect("scenario").rest();
        long messages = expect("messages").number(1);
        String unit = expect("unit").rest();
        String jdk = expect("jdk").rest();
        String packages = nextIs("packages") ? expect("packages").rest() : "";
        if (nextIs("metrics")) {
            columns = columns.measuring(Columns.metrics(expect("metrics")));
        }
        boolean samePrices =
                nextIs("prices") && TimeEstimate.hasSamePrices(expect("prices").rest());
        int paths = 0;
        for (; next < lines.size() && !nextIs("end"); paths++) {
            addPath(lines.get(next++).fields(), columns);
        }
        Fields end = expect("end");
        if (end.number(0) != paths) {
            throw end.damaged(Line.quote(end.line().text()) + " follows " + paths + " paths, so some are missing");
        }
        RecordedTree tree =
                new RecordedTree(scenario, messages, unit, jdk, builder.build(), columns.measured(), packages);
        return samePrices ? tree : tree.withoutTime();
    }

    /** The number of the line before {@code end}, after {@link #read}. */
    int lastPathLine() {
        return lines.get(next - 2).number();
    }

    private boolean nextIs(String kind) {
        return next < lines.size() && lines.get(next).text().startsWith(kind + " ");
    }

    /** The fields after the first word of the next line. */
    private Fields expect(String kind) {
        if (next == lines.size()) {
            throw lines.get(next - 1).damaged("the file ends before its '" + kind + "' line");
        }
        Fields fields = lines.get(next++).fields();
        if (!fields.word().equals(kind)) {
            throw fields.damaged("expected '" + kind + "' but found "
                    + Line.quote(fields.line().text()));
        }
        return fields;
    }

    private void addPath(Fields fields, Columns columns) {
        long depth = fields.number(0);
        if (depth > stack.size()) {
            throw fields.damaged("the path has depth " + depth + ", but no caller at depth " + (depth - 1));
        }
        stack.subList((int) depth, stack.size()).clear();
        Counts positional = columns.readPositional(fields, 1);
        MethodKey method = new MethodKey(fields.name(), fields.name(), fields.name());
        Counts self = columns.readNamed(fields, 1, positional);
        total = total.plus(self);
        if (total.any(sum -> Math.abs(sum) > Fields.MAX_NUMBER)) {
            throw fields.damaged("the counts add up to more than " + Fields.MAX_NUMBER);
        }
        int call = builder.call(stack.isEmpty() ? -1 : stack.getLast(), method);
        builder.add(call, self);
        stack.add(call);
    }
}
