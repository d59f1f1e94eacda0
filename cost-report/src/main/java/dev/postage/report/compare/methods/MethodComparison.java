package dev.postage.report.compare.methods;

import dev.postage.agent.counts.RepeatedCall;
import dev.postage.report.code.changes.CodeChange;
import dev.postage.report.code.changes.EditedMethod;
import dev.postage.report.code.changes.Edits;
import dev.postage.report.code.classpath.ClassFiles;
import dev.postage.report.code.classpath.SourceFiles;
import dev.postage.report.compare.builds.BuiltModule;
import dev.postage.report.compare.builds.CommitOptions;
import dev.postage.report.cost.methods.MethodWorkload;
import dev.postage.report.cost.waste.RepeatedWork;
import dev.postage.report.cost.waste.Waste;
import dev.postage.report.files.SourceText;
import dev.postage.report.measure.WasteSearch;
import dev.postage.report.result.ChangedMethod;
import dev.postage.report.result.ShardResult;
import dev.postage.report.runs.Glob;
import dev.postage.report.runs.MethodKey;
import dev.postage.report.verdict.overall.DoublingRule;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Collects what the edited methods cost in each workload of a comparison. Not thread-safe. */
public final class MethodComparison {
    private final Edits edits;
    private final List<MethodWorkload> workloads = new ArrayList<>();
    private final List<Waste> inScenarios = new ArrayList<>();
    private final List<RepeatedCall> watched = new ArrayList<>();
    private final Map<MethodKey, ChangedMethod> rows = new LinkedHashMap<>();

    public MethodComparison(Edits edits) {
        this.edits = edits;
    }

    public Edits edits() {
        return edits;
    }

    public void add(MethodWorkload workload) {
        workloads.add(workload);
    }

    /** Adds what the agent saw in the later commit's tests. */
    public void addWatched(List<RepeatedCall> calls) {
        watched.addAll(calls);
    }

    /** Whether waste is on a changed line. */
    public boolean isNew(Waste waste) {
        return edits.methods().values().stream()
                .anyMatch(method ->
                        method.hasChanged(waste.line().className(), waste.line().line()));
    }

    /** Only the waste on changed lines will be reported. */
    void addWaste(List<Waste> waste) {
        inScenarios.addAll(waste);
    }

    /** @param compared whether only work that both sides did counts */
    boolean hasCost(MethodKey method, boolean compared) {
        return workloads.stream()
                .anyMatch(work ->
                        compared ? work.compares(method) : work.totalAfter().containsKey(method));
    }

    /** The edited methods that cost exactly as before in all compared work, which may have missed the edit. */
    public Stream<MethodKey> withSameCost() {
        return edits.methods().keySet().stream()
                .filter(method -> hasCost(method, /* compared= */ true))
                .filter(method ->
                        workloads.stream().allMatch(work -> work.growth(method).instructions() == 0));
    }

    /** The methods for the report, the most important first. The later commit must be checked out, with these modules. */
    public List<ChangedMethod> result(List<BuiltModule> modules, CommitOptions options) {
        if (modules.isEmpty() || edits.methods().isEmpty()) {
            return List.of();
        }
        return result(
                modules.getFirst().folder(),
                modules.stream()
                        .flatMap(module -> module.folders().layout().classFolders().stream())
                        .toList(),
                // only the merged shards show whether a method has doubled
                options.checks().strict() && options.shard().isEmpty(),
                options.checks().noAdvice());
    }

    /**
     * The methods for the report, with their sources and classes taken from these folders.
     *
     * @param strict whether doubling fails
     */
    public List<ChangedMethod> result(Path project, List<Path> classFolders, boolean strict, List<Glob> noAdvice) {
        SourceFiles sources = new SourceFiles(project, Map.of());
        WasteSearch search = new WasteSearch(new ClassFiles(classFolders), sources);
        RepeatedWork repeats = new RepeatedWork(watched);
        Map<String, Optional<String>> digests = new HashMap<>();
        List<DoublingRule> rules = workloads.stream().map(DoublingRule::new).toList();
        for (EditedMethod method : edits.methods().values()) {
            ChangedMethodBuilder builder = ChangedMethodBuilder.of(method.key(), rules, strict);
            // a static initialiser is only listed for lambdas that ran
            if (!builder.rules().isEmpty() || !method.key().name().equals("<clinit>")) {
                Stream<Waste> advice = builder.waste(method, search, inScenarios, repeats)
                        .filter(waste -> noAdvice.stream().noneMatch(waste::isAt));
                Optional<String> source =
                        digests.computeIfAbsent(method.key().className(), _ -> digest(method.change(), sources));
                ChangedMethod row = builder.build(method, advice, source);
                rows.put(method.key(), edits.isNewlyUncompiled(method.key()) ? row.asUncompiled() : row);
            }
        }
        return ranked(rows.values().stream());
    }

    /** The latest {@link #result}, in the form in which those of several shards can be added up. */
    public List<ShardResult.Method> forMerging() {
        return rows.keySet().stream()
                .map(key -> new ShardResult.Method(key, rows.get(key), ShardMethods.sums(key, workloads)))
                .toList();
    }

    static List<ChangedMethod> ranked(Stream<ChangedMethod> methods) {
        return methods.sorted(Comparator.comparing(
                                (ChangedMethod method) -> method.doubled().isEmpty())
                        .thenComparing(method -> method.advice().isEmpty())
                        .thenComparingDouble(method -> -weight(method)))
                .toList();
    }

    /**
     * The instructions that a method has gained or lost, weighted by their share of its cost. That puts real
     * growth before the noise of a large method.
     */
    private static double weight(ChangedMethod method) {
        if (method.costs().isEmpty()) {
            return -1;
        }
        ChangedMethod.Compared cost = method.costs().getFirst();
        double now = (double) cost.after().instructions();
        double old =
                (double) cost.before().map(ChangedMethod.Totals::instructions).orElse(0L);
        // for a new method and for moved work, the callers show what it means, so they come first
        return old > 0 && !cost.moved() ? (now - old) * (now - old) / Math.max(now, old) : now / (now + 1);
    }

    private static Optional<String> digest(CodeChange change, SourceFiles sources) {
        return sources.onlyText(change.key().className(), change.sourceFile()).map(SourceText::digest);
    }
}
