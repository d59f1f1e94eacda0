package dev.postage.report.measure;

import dev.postage.report.cost.Cost;
import dev.postage.report.cost.lines.LineCost;
import dev.postage.report.cost.waste.ChangedLineWaste;
import dev.postage.report.cost.waste.Waste;
import dev.postage.report.cost.waste.WasteRule;
import dev.postage.report.launch.Program;
import dev.postage.report.launch.classpath.ArgumentLines;
import dev.postage.report.launch.classpath.ClassFiles;
import dev.postage.report.launch.classpath.SourceFiles;
import dev.postage.report.runs.CallTree;
import dev.postage.report.runs.ServiceRow;
import java.util.List;
import java.util.Map;

/** Applies the {@link WasteRule}s to a program, except where a comment in its source says not to. Not thread-safe. */
public final class WasteSearch {
    private static final String MARKER = "postage:ignore";

    private final ArgumentLines arguments;
    private final SourceFiles sources;

    WasteSearch(Program program) {
        this(new ClassFiles(program.classPath()), new SourceFiles(program.directory(), Map.of()));
    }

    public WasteSearch(ClassFiles classes, SourceFiles sources) {
        this.arguments = new ArgumentLines(classes);
        this.sources = sources;
    }

    /** The waste on the changed lines of a method. */
    public List<Waste> in(ChangedLineWaste method) {
        return method.find(arguments::of).stream()
                .filter(waste -> !isMarked(waste.line()))
                .toList();
    }

    /** @param tree the steady cost by line */
    List<Waste> in(CallTree tree, Cost cost) {
        boolean failing = cost.serviceRow()
                .map(ServiceRow::name)
                .filter(ServiceRounds::isError)
                .isPresent();
        return WasteRule.findIn(tree, cost.figures().messages(), arguments::of).stream()
                .filter(waste -> !failing || !waste.rule().equals(WasteRule.ROUTINE_EXCEPTION.id()))
                .filter(waste -> !isMarked(waste.line()) && !isMarked(waste.payer()))
                .toList();
    }

    /** The comment is at the end of the line, or has the line above to itself. */
    private boolean isMarked(LineCost line) {
        List<String> text = sources.lines(line.className(), line.file());
        int index = line.line() - 1;
        return index >= 0
                && index < text.size()
                && (text.get(index).contains(MARKER)
                        || (index > 0 && text.get(index - 1).matches("\\s*/[/*].*" + MARKER + ".*")));
    }
}
