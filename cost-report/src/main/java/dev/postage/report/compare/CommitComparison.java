package dev.postage.report.compare;

import dev.postage.report.compare.builds.BuiltModule;
import dev.postage.report.compare.builds.Checkout;
import dev.postage.report.compare.builds.CommitOptions;
import dev.postage.report.compare.builds.CommitOptions.Subject;
import dev.postage.report.compare.cache.SuiteCache;
import dev.postage.report.compare.costtests.ProjectCostTests;
import dev.postage.report.compare.git.Commit;
import dev.postage.report.compare.libraries.Jar;
import dev.postage.report.compare.libraries.JarChanges;
import dev.postage.report.compare.methods.MethodComparison;
import dev.postage.report.compare.scenarios.ModuleBenchmarks;
import dev.postage.report.compare.scenarios.ProjectBenchmarks;
import dev.postage.report.compare.scenarios.ProjectScenarios;
import dev.postage.report.compare.sides.SideMeter;
import dev.postage.report.compare.suites.CountedSuites;
import dev.postage.report.compare.suites.MovedTests;
import dev.postage.report.compare.suites.SavedSuites;
import dev.postage.report.compare.suites.SuiteComparison;
import dev.postage.report.compare.suites.SuiteComparisonNotes;
import dev.postage.report.compare.suites.SuiteCounter;
import dev.postage.report.config.ConfigurationException;
import dev.postage.report.cost.code.BuiltCode;
import dev.postage.report.document.Account;
import dev.postage.report.document.AdviceFilter;
import dev.postage.report.document.DocumentException;
import dev.postage.report.document.ReportDocument;
import dev.postage.report.document.Upgrade;
import dev.postage.report.launch.LaunchException;
import dev.postage.report.verdict.LimitException;
import dev.postage.report.verdict.ScopedLimit;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Compares what a project's messages and tests cost now with what they cost at one of its commits. For one use on one thread. */
public final class CommitComparison {
    private final Checkout checkout;
    private final Commit base;
    private final Commit now;
    private final CommitOptions options;
    private final SuiteCache cache;
    private final Path folder;
    private final Map<String, ReportDocument> reports = new LinkedHashMap<>();
    private final List<String> notes = new ArrayList<>();
    private final Set<String> uncheckedModules = new TreeSet<>();
    private List<String> unmatchedLimits;
    private Optional<MethodComparison> methods = Optional.empty();

    /** @param folder for files of this measurement alone */
    public CommitComparison(
            Checkout checkout, Commit base, Commit now, CommitOptions options, SuiteCache cache, Path folder) {
        this.checkout = checkout;
        this.base = base;
        this.now = now;
        this.options = options;
        this.cache = cache;
        this.folder = folder;
        this.unmatchedLimits = options.limits();
    }

    /**
     * Measures both sides. The working tree comes first, because its build shows what there is to measure, and which JDK and
     * libraries cached counts must match.
     *
     * @param setupHelp a command that explains how to write a first scenario
     * @throws LaunchException if a side cannot be built or measured at all, or if there is nothing to measure
     * @throws ConfigurationException if a {@code postage.yaml} is invalid
     * @throws LimitException if a limit is malformed, matches nothing, or cannot apply to ordinary tests
     */
    public ReportDocument compare(SideMeter meter, String setupHelp)
            throws LaunchException, ConfigurationException, LimitException, InterruptedException {
        try {
            if (options.subject() != Subject.SCENARIOS_OR_TESTS || !hasScenarios()) {
                compareTests();
            }
            if (options.subject() != Subject.TESTS && hasScenariosOrBenchmarks()) {
                compareScenarios(meter);
            }
            if (reports.isEmpty()) {
                throw new LaunchException(
                        notes.isEmpty()
                                ? "there is nothing to measure: the build ran no tests. If they need a profile, goal or task, put it after '--'."
                                        + " To write a first scenario, see: " + setupHelp
                                : "nothing was measured. " + String.join(" ", notes));
            }
            SuiteComparisonNotes.outsideTheBuild(checkout.changedElsewhere(base, now))
                    .ifPresent(notes::add);
            return document();
        } catch (IOException | UncheckedIOException | DocumentException e) {
            throw new LaunchException("a file of the build cannot be read: " + e.getMessage());
        }
    }

    private boolean hasScenarios() throws LaunchException, IOException, InterruptedException {
        List<BuiltModule> modules = checkout.build(now);
        return modules.stream().anyMatch(ProjectScenarios::existIn)
                || !ProjectCostTests.find(modules).isEmpty();
    }

    private boolean hasScenariosOrBenchmarks() throws LaunchException, IOException, InterruptedException {
        for (BuiltModule module : checkout.build(now)) {
            if (ModuleBenchmarks.mayExistIn(module)) {
                return true;
            }
        }
        return hasScenarios();
    }

    private void compareScenarios(SideMeter meter)
            throws LaunchException, ConfigurationException, LimitException, IOException, DocumentException,
                    InterruptedException {
        List<ScopedLimit> limits = new ArrayList<>();
        for (String limit : options.limits()) {
            limits.add(ScopedLimit.parse(limit));
        }
        List<String> scenarioNotes = new ArrayList<>();
        ProjectCostTests tests = new ProjectCostTests(base.name(), folder.resolve("tests"));
        if (methods.isEmpty()) {
            methods = Optional.of(
                    new MethodComparison(BuiltCode.of(checkout.mainCode(base)).editsIn(checkout.mainCode(now))));
        }
        tests.measureBase(checkout, base);
        // a module may be called "scenarios" too
        new ProjectScenarios(checkout, base, now, limits, methods.get(), scenarioNotes)
                .compare(meter)
                .forEach((name, report) -> reports.put(reports.containsKey(name) ? "postage.yaml" : name, report));
        new ProjectBenchmarks(checkout, base, now, limits, methods.get(), notes)
                .compare(meter, !reports.isEmpty())
                .forEach((name, report) -> reports.put(reports.containsKey(name) ? name + " (JMH)" : name, report));
        List<String> names = reports.values().stream()
                .flatMap(report -> report.scenarios().stream())
                .map(ReportDocument.Entry::name)
                .toList();
        for (String limit : unmatchedLimits) {
            if (ScopedLimit.parse(limit).fitsNone(names)) {
                throw new LaunchException("a --limit matches no scenario of a postage.yaml. The scenarios are "
                        + String.join(", ", names) + "; cost tests set their limits in @MessageCost");
            }
        }
        AdviceFilter onChangedLines = new AdviceFilter(methods.get()::isNew);
        tests.compare(checkout, now).forEach((name, report) -> reports.put(name, onChangedLines.applyTo(report)));
        notes.addAll(scenarioNotes);
        notes.addAll(tests.notes());
    }

    private void compareTests() throws LaunchException, LimitException, IOException, InterruptedException {
        Files.write(changedFiles(), checkout.changedFileNames(base, now));
        CountedSuites suites = countWorkingTree();
        if (suites.suites().isEmpty()) {
            return;
        }
        unmatchedLimits = suites.unmatched(options.limits());
        if (!unmatchedLimits.isEmpty() && (options.subject() == Subject.TESTS || !hasScenariosOrBenchmarks())) {
            throw new LimitException(
                    unmatchedLimits.get(0), "matches no test. Use a pattern for package.Class.method or an endpoint");
        }
        // once it is committed or merged, the working tree is the base of the next comparison
        save(now, suites);
        Optional<SavedSuites> cached = cachedBase(suites);
        Optional<CountedSuites> counted = cached.isPresent()
                ? Optional.empty()
                : Optional.of(counter(base).count(List.of()));
        SavedSuites before = cached.isPresent() ? cached.get() : save(base, counted.orElseThrow());
        judge(
                new MovedTests(before, suites).followed(),
                counted,
                checkout.movedToNewerJdk() ? counter(now).count(List.of()) : suites);
    }

    /** @param counted the base's run; empty if its counts came from the cache */
    private void judge(SavedSuites before, Optional<CountedSuites> counted, CountedSuites suites)
            throws LimitException, IOException, InterruptedException {
        methods = Optional.of(new MethodComparison(before.code().editsIn(suites.classes())));
        reports.putAll(new SuiteComparison(base.name(), before, suites, options.limits(), options.strict())
                .reports(counter(now), methods.get(), folder));
        Stream.concat(Stream.of(suites), counted.stream())
                .map(CountedSuites::lackingCounts)
                .forEach(uncheckedModules::addAll);
        uncheckedModules.addAll(before.troubles().keySet());
        notes.addAll(new SuiteComparisonNotes(base.name(), before, counted, suites).sentences());
        notes.addAll(suites.build().adjustments().notes());
        notes.addAll(before.notes());
        if (!new Account(ReportDocument.merged(reports)).uncheckedMethods().isEmpty()) {
            suites.build().adjustments().howToRunOtherTests().ifPresent(notes::add);
        }
    }

    /** A limit may be meant for any module, and a change that reaches no tests still gets a report. */
    private CountedSuites countWorkingTree() throws LaunchException, IOException, InterruptedException {
        if (options.limits().isEmpty() && options.subject() != Subject.SCENARIOS_OR_TESTS) {
            checkout.limitToChange(base, now);
        }
        CountedSuites reached = counter(now).count(List.of());
        if (!reached.suites().isEmpty() || reached.build().unreached().isEmpty()) {
            return reached;
        }
        checkout.includeAll();
        return counter(now).count(List.of());
    }

    /** If the libraries have changed, only a build of the base can tell what its snapshots and version ranges resolve to today. */
    private Optional<SavedSuites> cachedBase(CountedSuites suites)
            throws LaunchException, IOException, InterruptedException {
        Optional<SavedSuites> found = cache.find(base, checkout.description(), libraries(now), suites);
        if (found.isPresent() || !cache.mayHave(base, checkout.description(), libraries(now), suites)) {
            return found;
        }
        checkout.build(base);
        return cache.find(base, checkout.description(), libraries(base), suites);
    }

    private SavedSuites save(Commit commit, CountedSuites counted)
            throws LaunchException, IOException, InterruptedException {
        SavedSuites saved = SavedSuites.of(counted, folder);
        cache.add(commit, checkout.description(), libraries(commit), counted, saved);
        return saved;
    }

    private SuiteCounter counter(Commit commit) {
        return new SuiteCounter(checkout, commit, cache.classFolder(folder), changedFiles());
    }

    private Path changedFiles() {
        return folder.resolve("changed-files");
    }

    /** A base that was not built is assumed to use the libraries of the working tree. */
    private Map<String, List<Jar>> libraries(Commit commit) {
        return checkout.libraries(commit).or(() -> checkout.libraries(now)).orElseThrow();
    }

    private List<Jar> jars(Commit commit) {
        return libraries(commit).values().stream()
                .flatMap(List::stream)
                .distinct()
                .toList();
    }

    private ReportDocument document() throws LaunchException, IOException, InterruptedException {
        JarChanges changes = new JarChanges(jars(base), jars(now));
        List<BuiltModule> modules = checkout.build(now);
        return new Account(ReportDocument.merged(reports))
                .lacking(List.copyOf(uncheckedModules))
                .of(new Upgrade(
                        changes.list(artifact -> modules.stream()
                                .anyMatch(module -> module.declared().contains(artifact))),
                        Stream.of(changes.notes(), checkout.notes(), notes)
                                .flatMap(List::stream)
                                .distinct()
                                .toList(),
                        methods.map(all -> all.result(modules, options)).orElse(List.of())));
    }
}
