package dev.postage.report.verdict.hot;

import dev.postage.agent.counts.SourceSite;
import dev.postage.report.code.changes.CodeChange;
import dev.postage.report.code.changes.EditedMethod;
import dev.postage.report.code.changes.Edits;
import dev.postage.report.code.classes.LogArguments;
import dev.postage.report.cost.Metric;
import dev.postage.report.cost.MetricId;
import dev.postage.report.cost.lines.Actions;
import dev.postage.report.cost.methods.MethodCost;
import dev.postage.report.cost.methods.MetricDiff;
import dev.postage.report.runs.Counts;
import dev.postage.report.runs.NoiseThresholds;
import dev.postage.report.runs.SourceNames;
import dev.postage.report.verdict.JudgedTest;
import dev.postage.report.verdict.cause.BaseCommit;
import dev.postage.report.verdict.cause.Shares;
import dev.postage.report.verdict.cause.Suspects;
import dev.postage.report.verdict.change.OwnGrowth;
import dev.postage.report.verdict.change.SuiteChanges;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;

/** Finds the changed line or library that has added to one metric of a {@link HotSample}. */
record HotBlame(HotSample sample, MetricId metric, Edits edits, SuiteChanges changes) {

    /** Empty if nothing has changed that could have an effect there. */
    Optional<HotCause> cause() {
        List<EditedMethod> grown = sample.later().keySet().stream()
                .sorted()
                .flatMap(key -> Stream.ofNullable(edits.methods().get(key)))
                .filter(method -> growth(method) > 0 && (isOnPath(method) || matchesGrowth(method)))
                .toList();
        return innermost(grown, method -> accounts(shareOfEdit(method)))
                .map(this::causeIn)
                .or(this::library)
                .or(() -> largestOnPath(grown))
                .or(() -> withNewCall(grown))
                .or(this::likeliest);
    }

    private double growth(EditedMethod method) {
        return sample.growth(method.key(), metric);
    }

    private boolean accounts(double part) {
        return Shares.accountsFor(part, sample.growth(metric));
    }

    /**
     * A caller has the growth of its callee too. A new method has no earlier cost, so the line that calls it pays. One
     * off the path may match by coincidence, so it yields to new calls on the path that explain the growth.
     */
    private Optional<EditedMethod> innermost(List<EditedMethod> grown, Predicate<EditedMethod> suspect) {
        List<EditedMethod> methods = grown.stream().filter(suspect).toList();
        boolean explained = methods.stream()
                .anyMatch(method -> isOnPath(method)
                        && (method.onlyInserts()
                                || !edits.linesWithNewCall(method).isEmpty())
                        && accounts(onChangedLines(method)));
        return methods.stream()
                .min(Comparator.comparing((EditedMethod method) -> explained && !isOnPath(method))
                        .thenComparing(method -> sample.before(method.key()).calls() == 0)
                        .thenComparingLong(
                                method -> sample.after(method.key()).total().instructions()));
    }

    private boolean isOnPath(EditedMethod method) {
        return sample.path().reach().contains(method.key());
    }

    /**
     * Whether an edited method's growth matches that of the hot method. The class files do not show every call, such as
     * that of a stored factory. A method that has added just as many instructions, or no more allocation, may have run
     * inside the hot one.
     */
    private boolean matchesGrowth(EditedMethod method) {
        double added = sample.growth(Metric.INSTRUCTIONS);
        boolean allocates =
                (metric == Metric.BLOCKS || metric == Metric.BYTES) && growth(method) <= sample.growth(metric);
        return sample.before(method.key()).calls() > 0
                && (allocates
                        || 100 * Math.abs(sample.growth(method.key(), Metric.INSTRUCTIONS) - added)
                                <= NoiseThresholds.JITTER_PERCENT * Math.abs(added));
    }

    /** Several edits may account for the growth together. */
    private Optional<HotCause> largestOnPath(List<EditedMethod> grown) {
        List<EditedMethod> onPath = grown.stream().filter(this::isOnPath).toList();
        boolean together =
                accounts(onPath.stream().mapToDouble(this::shareOfEdit).sum());
        return onPath.stream()
                .max(Comparator.comparingDouble(this::shareOfEdit))
                .filter(_ -> together)
                .map(this::causeIn);
    }

    /** A method with new calls that has grown by enough is a likely cause, even if those calls are cheap. */
    private Optional<HotCause> withNewCall(List<EditedMethod> grown) {
        return innermost(grown, method -> !edits.linesWithNewCall(method).isEmpty() && accounts(growth(method)))
                .map(method -> HotCause.whole(method.change(), /* measured= */ false));
    }

    /** What a library asks of the JDK is not measured, so any growth of its own code points to it. */
    private Optional<HotCause> library() {
        ToDoubleFunction<CodeChange> growth = jar -> sample.growth(BaseCommit.keyOf(jar.key()), Metric.INSTRUCTIONS);
        return changes.code().stream()
                .filter(change -> change.kind() == CodeChange.Kind.LIBRARY && growth.applyAsDouble(change) > 0)
                .max(Comparator.comparingDouble(growth))
                .map(jar -> HotCause.whole(jar, /* measured= */ true));
    }

    private Optional<HotCause> likeliest() {
        List<CodeChange> suspects = sample.row()
                .filter(JudgedTest::comparesOwnCost)
                .map(row -> new Suspects(changes).of(OwnGrowth.of(row), /* remote= */ false))
                .orElseGet(() -> changes.code().stream()
                        .filter(change -> !change.ofTests()
                                && (change.kind() != CodeChange.Kind.LIBRARY
                                        || sample.path().usesLibraries()))
                        .toList());
        // the methods that ran have been measured, and have not grown by enough
        return suspects.stream()
                .min(Comparator.comparing((CodeChange change) -> change.kind() != CodeChange.Kind.LIBRARY)
                        .thenComparing(change -> !change.key().name().startsWith("<"))
                        .thenComparing(change -> sample.path().reach().contains(SourceNames.stable(change.key()))))
                .map(change -> HotCause.whole(change, /* measured= */ false));
    }

    /** The most of a method's growth that its edit can have added. */
    private double shareOfEdit(EditedMethod method) {
        double growth = growth(method);
        boolean steers = method.changedLines().isEmpty()
                || (!method.onlyInserts() && method.branchingLine().isPresent());
        return steers ? growth : Math.min(growth, onChangedLines(method));
    }

    private double onChangedLines(EditedMethod method) {
        return byChangedLine(method).values().stream().mapToDouble(it -> it).sum();
    }

    /** Only calls are measured by line, so the method's own work goes to the changed line that looks like it. */
    private Map<Integer, Double> byLine(EditedMethod method) {
        Map<Integer, Double> lines = new TreeMap<>();
        sitesOf(method).forEach((site, cost) -> lines.merge(site.line(), (double) metric.of(cost), Double::sum));
        double own = metric.of(sample.after(method.key()).total())
                - lines.values().stream().mapToDouble(it -> it).sum()
                - ownBefore(method);
        lineOfOwnWork(method).filter(_ -> own > 0).ifPresent(line -> lines.merge(line, own, Double::sum));
        return lines;
    }

    private Map<Integer, Double> byChangedLine(EditedMethod method) {
        Map<Integer, Double> lines = byLine(method);
        lines.keySet()
                .removeIf(line -> !method.changedLines().contains(line)
                        && line != method.change().line());
        return lines;
    }

    /**
     * The costs of a method's call sites, with their allocations. An object is allocated before its constructor is
     * called, so that call stands for it.
     */
    private Map<SourceSite, Counts> sitesOf(EditedMethod method) {
        Map<SourceSite, Counts> sites = new HashMap<>(sample.after(method.key()).sites());
        sites.replaceAll((site, cost) -> {
            long created = site.callee().endsWith("#<init>") && !isOldAllocation(method, site)
                    ? cost.extra(MethodCost.ENTRIES)
                    : 0;
            return new MethodCost(cost.plus(new Counts(0, created, 0))).betweenCommits();
        });
        return sites;
    }

    /**
     * Whether an allocation on a changed line existed before. Other arguments do not make an allocation new, but
     * another condition on its line can let it run more often.
     */
    private boolean isOldAllocation(EditedMethod method, SourceSite site) {
        return method.changedLines().contains(site.line())
                && !method.branchingLine().equals(Optional.of(site.line()))
                && edits.alreadyAllocated(method, site.callee().replace("#<init>", ""));
    }

    /** A method's own cost at the base, which is only known in instructions. */
    private double ownBefore(EditedMethod method) {
        MetricDiff own = sample.diff(method.key()).in(BaseCommit.OWN_INSTRUCTIONS);
        return metric != Metric.INSTRUCTIONS || own.callsBefore() == 0
                ? 0
                : (double) own.before() * own.callsAfter() / own.callsBefore();
    }

    private Optional<Integer> lineOfOwnWork(EditedMethod method) {
        Optional<Integer> first = Optional.of(method.change().line());
        if (metric == Metric.INSTRUCTIONS) {
            return method.loopLine().or(method::branchingLine).or(() -> first);
        }
        return metric instanceof Metric
                ? method.lineWithNewArray()
                : method.lockingLine().or(() -> first);
    }

    private HotCause causeIn(EditedMethod method) {
        CodeChange whole = method.change();
        int line = lineOf(method).orElse(whole.line());
        CodeChange atLine =
                new CodeChange(whole.kind(), whole.key(), whole.sourceFile(), line, whole.ofTests(), whole.callsMore());
        return new HotCause(atLine, /* measured= */ true, actionAt(method, line), method.assignsFieldAt(line));
    }

    /**
     * A changed line costs its old work too, so one with a new call comes first, and then the one that costs about what
     * was added. If the edit has only let old lines run, it is one of those.
     */
    private Optional<Integer> lineOf(EditedMethod method) {
        double growth = growth(method);
        Map<Integer, Double> all = byLine(method);
        Set<Integer> changed = byChangedLine(method).keySet();
        Set<Integer> withNewCall = edits.linesWithNewCall(method);
        boolean onChangedLines = Shares.accountsFor(onChangedLines(method), growth);
        return all.keySet().stream()
                .filter(line -> changed.contains(line)
                        ? all.get(line) > 0
                        : !onChangedLines
                                && Shares.accountsFor(all.get(line), growth)
                                && Shares.accountsFor(growth, all.get(line)))
                .min(Comparator.comparing((Integer line) -> !Shares.accountsFor(all.get(line), growth))
                        .thenComparing(line -> !withNewCall.contains(line))
                        .thenComparingDouble(line -> Math.abs(all.get(line) - growth)));
    }

    /** The line may have an old call that costs more, so this takes the one that costs about what was added. */
    private String actionAt(EditedMethod method, int line) {
        Map<SourceSite, Counts> sites = sitesOf(method);
        ToDoubleFunction<SourceSite> cost = site -> (double) metric.of(sites.get(site));
        double growth = growth(method);
        return sites.keySet().stream()
                .filter(site -> site.line() == line && accounts(cost.applyAsDouble(site)))
                .max(Comparator.comparing((SourceSite site) -> !isOldAllocation(method, site))
                        .thenComparingDouble(site -> -Math.abs(cost.applyAsDouble(site) - growth))
                        .thenComparingDouble(cost)
                        .thenComparing(SourceSite::callee))
                .map(site -> LogArguments.describePrinting(site, method::code).orElse(Actions.describeCall(site)))
                .orElse("");
    }
}
