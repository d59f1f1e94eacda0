package dev.postage.report.compare.methods;

import dev.postage.agent.counts.SourceSite;
import dev.postage.report.code.changes.EditedMethod;
import dev.postage.report.code.classes.LogArguments;
import dev.postage.report.cost.MetricId;
import dev.postage.report.cost.lines.Actions;
import dev.postage.report.cost.methods.MethodCost;
import dev.postage.report.cost.methods.MethodWorkload;
import dev.postage.report.cost.waste.ChangedLineWaste;
import dev.postage.report.cost.waste.RepeatedWork;
import dev.postage.report.cost.waste.Waste;
import dev.postage.report.measure.WasteSearch;
import dev.postage.report.result.ChangedCode;
import dev.postage.report.result.ChangedMethod;
import dev.postage.report.runs.Counts;
import dev.postage.report.runs.MethodKey;
import dev.postage.report.verdict.overall.ComparedWork;
import dev.postage.report.verdict.overall.DoublingRule;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.objectweb.asm.tree.MethodNode;

/**
 * Describes one edited method for the report.
 *
 * @param rules for the workloads that ran it, starting with the one that matters most
 * @param strict whether doubling fails
 */
record ChangedMethodBuilder(MethodKey key, List<DoublingRule> rules, boolean strict) {
    /** These calls only drive a loop or box a value, so they weigh a tenth. */
    private static final Pattern PLUMBING =
            Pattern.compile("java\\..*#(iterator|hasNext|next|size|valueOf|\\w+Value)|lambda");

    static ChangedMethodBuilder of(MethodKey key, List<DoublingRule> all, boolean strict) {
        return new ChangedMethodBuilder(
                key,
                all.stream()
                        .filter(rule -> present(rule.work(), key).calls() > 0
                                || rule.work().compares(key))
                        .sorted(Comparator.comparing((DoublingRule rule) -> !fails(rule, key, strict))
                                .thenComparing(rule -> rule.doubled(key).isEmpty())
                                .thenComparing(rule -> !rule.work().compares(key))
                                .thenComparingLong(rule -> -compared(rule, key).percent()))
                        .toList(),
                strict);
    }

    private static boolean fails(DoublingRule rule, MethodKey key, boolean strict) {
        return rule.work().isBackground()
                ? rule.work().confirmed().contains(key)
                : strict && rule.doubled(key).isPresent();
    }

    ChangedMethod build(EditedMethod method, Stream<Waste> waste, Optional<String> source) {
        return build(
                ChangedCode.of(method.change()),
                method.lines().stream().collect(Collectors.toMap(line -> line, method.changedLines()::contains)),
                waste.map(each -> new ChangedMethod.Remedy(
                                each.rule(), each.line().line(), each.problem() + ".", each.remedy()))
                        .toList(),
                source,
                method.code());
    }

    /** @param lines whether each of its lines has changed */
    ChangedMethod build(
            ChangedCode code,
            Map<Integer, Boolean> lines,
            List<ChangedMethod.Remedy> advice,
            Optional<String> source,
            List<MethodNode> bytecode) {
        Optional<DoublingRule> lead = rules.stream().findFirst();
        Optional<MetricId> doubled = lead.flatMap(rule -> rule.doubled(key));
        boolean fails = lead.isPresent() && fails(lead.get(), key, strict);
        Map<SourceSite, Counts> sites =
                lead.map(rule -> present(rule.work(), key).sites()).orElse(Map.of());

        Optional<Integer> line = telling(sites, number -> lines.getOrDefault(number, false))
                .map(SourceSite::line)
                .or(code::line);
        return new ChangedMethod(
                new ChangedCode(code.kind(), code.className(), code.method(), code.descriptor(), code.file(), line),
                rules.stream().map(rule -> compared(rule, key)).toList(),
                new ChangedMethod.Doubling(doubled, fails, Optional.empty()),
                lines.keySet().stream()
                        .sorted()
                        .map(number -> line(number, lines.get(number), sites, bytecode))
                        .toList(),
                advice,
                source);
    }

    /** Each finding once, however many workloads show it. */
    Stream<Waste> waste(EditedMethod method, WasteSearch search, List<Waste> inScenarios, RepeatedWork repeats) {
        Map<String, Waste> found = new LinkedHashMap<>();
        inScenarios.stream()
                .filter(each ->
                        method.hasChanged(each.line().className(), each.line().line()))
                .forEach(each -> found.putIfAbsent(each.line().line() + each.remedy(), each));
        for (DoublingRule rule : rules) {
            MethodWorkload work = rule.work();
            MethodCost cost = work.totalAfter().getOrDefault(key, MethodCost.NONE);
            Counts growth = work.before(key).calls() > 0 ? work.growth(key) : Counts.ZERO;
            ChangedLineWaste lines = new ChangedLineWaste(method, cost, growth);
            Stream<Waste> hints = Stream.concat(lines.mocksInLoops(work.before(key)), lines.listSearches());
            Stream.concat(search.in(lines, repeats).stream(), hints.filter(hint -> !search.isMarked(hint.line())))
                    .forEach(each -> found.putIfAbsent(each.line().line() + each.remedy(), each));
        }
        return found.values().stream();
    }

    private static ChangedMethod.Compared compared(DoublingRule rule, MethodKey key) {
        MethodWorkload work = rule.work();
        return new ChangedMethod.Compared(
                work.name(),
                showsComparison(work, key) ? Optional.of(ChangedMethod.Totals.of(work.before(key))) : Optional.empty(),
                ChangedMethod.Totals.of(present(work, key)),
                rule.isMoved(key),
                new ComparedWork(work, key).isTooSmall()
                        ? Optional.of(ChangedMethod.Totals.of(work.totalBefore().get(key)))
                        : Optional.empty(),
                showsComparison(work, key) && work.isCheaper(key),
                new ComparedWork(work, key).mayHaveGrown());
    }

    /**
     * Whether a method's comparison is shown. A small part of a method's work can show that it has grown, but not that
     * it is cheaper or the same.
     */
    private static boolean showsComparison(MethodWorkload work, MethodKey key) {
        Counts growth = work.growth(key);
        return work.compares(key)
                && (!new ComparedWork(work, key).isTooSmall()
                        || growth.instructions() > 0
                        || growth.extra("sql.statements") > 0);
    }

    private static MethodCost present(MethodWorkload work, MethodKey key) {
        return showsComparison(work, key) ? work.after(key) : work.totalAfter().getOrDefault(key, MethodCost.NONE);
    }

    private static ChangedMethod.Line line(
            int number, boolean changed, Map<SourceSite, Counts> sites, List<MethodNode> code) {
        Counts sum = sites.keySet().stream()
                .filter(site -> site.line() == number)
                .map(sites::get)
                .reduce(Counts.ZERO, Counts::plus);
        Optional<SourceSite> call = telling(sites, line -> line == number);
        Optional<String> printing = call.flatMap(site -> LogArguments.describePrinting(site, () -> code));
        return new ChangedMethod.Line(
                number,
                changed,
                printing.or(() -> call.map(Actions::describeCall)).orElse(""),
                printing.isPresent(),
                call.map(site -> sites.get(site).extra(MethodCost.ENTRIES)).orElse(0L),
                sum.instructions(),
                sum.blocks());
    }

    /** The call in these lines that says most about their cost. */
    private static Optional<SourceSite> telling(Map<SourceSite, Counts> sites, IntPredicate lines) {
        return sites.keySet().stream()
                .filter(site -> lines.test(site.line()))
                .max(Comparator.comparingLong(
                                (SourceSite site) -> sites.get(site).instructions()
                                        / (PLUMBING.matcher(site.callee()).matches() ? 10 : 1))
                        .thenComparingInt(site -> -site.line())
                        .thenComparing(SourceSite::callee));
    }
}
