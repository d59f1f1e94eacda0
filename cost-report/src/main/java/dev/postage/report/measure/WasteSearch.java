package dev.postage.report.measure;

import dev.postage.report.code.classpath.ClassFiles;
import dev.postage.report.code.classpath.SourceFiles;
import dev.postage.report.code.directives.Directive;
import dev.postage.report.code.directives.Directives;
import dev.postage.report.cost.Cost;
import dev.postage.report.cost.LineCosts;
import dev.postage.report.cost.waste.ChangedLineWaste;
import dev.postage.report.cost.waste.LibraryCalls;
import dev.postage.report.cost.waste.RepeatedWork;
import dev.postage.report.cost.waste.Waste;
import dev.postage.report.cost.waste.WasteRule;
import dev.postage.report.launch.Program;
import dev.postage.report.runs.CallTree;
import dev.postage.report.runs.LineCost;
import dev.postage.report.runs.ServiceRow;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Applies the {@link WasteRule}s to a program, except where a comment in its source says not to. Not thread-safe. */
public final class WasteSearch {
    private final ClassFiles classes;
    private final SourceFiles sources;
    private final Set<Directive> used = new HashSet<>();

    WasteSearch(ClassFiles classes, Program program) {
        this(classes, new SourceFiles(program.directory(), Map.of()));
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
                .map(this::notingUselessDirectives)
                .sorted(Comparator.comparingLong(each -> -each.line().counts().instructions()))
                .toList();
        return lines.withWaste(
                repeats.notingOverlap(waste), libraries.hotSpots(cost.figures().messages()));
    }

    private Waste notingGenerated(Waste waste) {
        boolean generated =
                sources.isGenerated(waste.line().className(), waste.line().file());
        return generated ? waste.noting("This file is generated, so change its source.") : waste;
    }

    /** Nothing searches all the sources of a program for directives, so the advice warns of those in its own file. */
    private Waste notingUselessDirectives(Waste waste) {
        Directives directives = new Directives(Map.of(pathOf(waste.line()), textOf(waste.line())));
        directives.acceptWellPlacedSilencers();
        directives.open(Directive.Kind.HOT).forEach(directives::accept);
        List<String> warnings = directives.warnings();
        return warnings.isEmpty() ? waste : waste.noting(String.join(" ", warnings));
    }

    /** Whether a directive silences a finding's line, or the line that pays for it. */
    public boolean isMarked(Waste waste) {
        // both lines may have a comment, and each of those counts as used
        boolean atPayer = isMarked(waste.payer());
        return isMarked(waste.line()) || atPayer;
    }

    /** Whether a directive silences the advice on a line. */
    public boolean isMarked(LineCost line) {
        List<Directive> found = Directive.in(pathOf(line), textOf(line)).stream()
                .filter(directive -> directive.silences(line.line()))
                .toList();
        used.addAll(found);
        return !found.isEmpty();
    }

    /** The comments that have silenced advice so far. */
    public Set<Directive> usedDirectives() {
        return Set.copyOf(used);
    }

    private String pathOf(LineCost line) {
        return sources.find(line.className(), line.file()).orElse("");
    }

    private String textOf(LineCost line) {
        return String.join("\n", sources.lines(line.className(), line.file()));
    }
}
