package dev.postage.report.measure;

import dev.postage.report.cost.Cost;
import dev.postage.report.cost.LineCosts;
import dev.postage.report.cost.lines.LineCost;
import dev.postage.report.cost.waste.ChangedLineWaste;
import dev.postage.report.cost.waste.LibraryCalls;
import dev.postage.report.cost.waste.RepeatedWork;
import dev.postage.report.cost.waste.Waste;
import dev.postage.report.cost.waste.WasteRule;
import dev.postage.report.launch.Program;
import dev.postage.report.launch.classpath.ClassFiles;
import dev.postage.report.launch.classpath.SourceFiles;
import dev.postage.report.runs.CallTree;
import dev.postage.report.runs.ServiceRow;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Applies the {@link WasteRule}s to a program, except where a comment in its source says not to. Not thread-safe. */
public final class WasteSearch {
    private static final String MARKER = "postage:ignore";

    private final ClassFiles classes;
    private final SourceFiles sources;

    WasteSearch(Program program) {
        this(new ClassFiles(program.classPath()), new SourceFiles(program.directory(), Map.of()));
    }

    public WasteSearch(ClassFiles classes, SourceFiles sources) {
        this.classes = classes;
        this.sources = sources;
    }

    /** The waste on the changed lines of a method. */
    public List<Waste> in(ChangedLineWaste method, RepeatedWork repeats) {
        return repeats.addTo(method.find(), method).stream()
                .filter(waste -> !isMarked(waste.line()))
                .map(this::notingGenerated)
                .toList();
    }

    /** Adds the waste to the lines of a steady cost, and the places in libraries where their cost goes. */
    LineCosts addTo(LineCosts lines, CallTree tree, Cost cost, RepeatedWork repeats) {
        LibraryCalls libraries = new LibraryCalls(tree, classes::jarOf, classes::codeOf);
        boolean failing = cost.serviceRow()
                .map(ServiceRow::name)
                .filter(ServiceRounds::isError)
                .isPresent();
        List<Waste> byRules = WasteRule.findIn(tree, cost.figures().messages(), classes::codeOf);
        List<Waste> waste = Stream.concat(
                        repeats.addTo(byRules, tree, classes::codeOf).stream(), libraries.waste().stream())
                .filter(each -> !failing || !each.rule().equals(WasteRule.ROUTINE_EXCEPTION.id()))
                .filter(each -> !isMarked(each))
                .map(this::notingGenerated)
                .sorted(Comparator.comparingLong(each -> -each.line().counts().instructions()))
                .toList();
        return lines.withWaste(
                repeats.notingOverlap(waste), libraries.hotSpots(cost.figures().messages()));
    }

    private Waste notingGenerated(Waste waste) {
        return sources.isGenerated(waste.line().className(), waste.line().file())
                ? new Waste(
                        waste.rule(), waste.line(), waste.remedy() + " This file is generated, so change its source.")
                : waste;
    }

    /** Whether a comment silences its line, or the line that pays for it. */
    public boolean isMarked(Waste waste) {
        return isMarked(waste.line()) || isMarked(waste.payer());
    }

    /** The comment is at the end of the line, or has the line above to itself. */
    public boolean isMarked(LineCost line) {
        List<String> text = sources.lines(line.className(), line.file());
        int index = line.line() - 1;
        return index >= 0
                && index < text.size()
                && (text.get(index).contains(MARKER)
                        || (index > 0 && text.get(index - 1).matches("\\s*/[/*].*" + MARKER + ".*")));
    }
}
