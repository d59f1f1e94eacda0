package dev.postage.report.compare;

import dev.postage.report.code.changes.EditedMethod;
import dev.postage.report.code.classpath.SourceFiles;
import dev.postage.report.compare.builds.BuildResult;
import dev.postage.report.compare.builds.Builds;
import dev.postage.report.compare.builds.BuiltModule;
import dev.postage.report.compare.builds.Checkout;
import dev.postage.report.compare.builds.CommitOptions;
import dev.postage.report.compare.builds.CommitOptions.Subject;
import dev.postage.report.compare.builds.InPlaceBuild;
import dev.postage.report.compare.builds.SuiteAgent;
import dev.postage.report.compare.cache.SuiteCache;
import dev.postage.report.compare.git.Commit;
import dev.postage.report.compare.methods.GeneratedFiles;
import dev.postage.report.compare.methods.MethodComparison;
import dev.postage.report.compare.sides.Findings;
import dev.postage.report.compare.suites.BranchChange;
import dev.postage.report.compare.suites.ChangedFiles;
import dev.postage.report.compare.suites.CountedSuites;
import dev.postage.report.compare.suites.HotPaths;
import dev.postage.report.compare.suites.InPlaceCount;
import dev.postage.report.compare.suites.LongTests;
import dev.postage.report.compare.suites.MovedTests;
import dev.postage.report.compare.suites.RunawayWatch;
import dev.postage.report.compare.suites.SavedSuites;
import dev.postage.report.compare.suites.SuiteComparison;
import dev.postage.report.compare.suites.SuiteComparisonNotes;
import dev.postage.report.compare.suites.SuiteCounter;
import dev.postage.report.launch.AgentJar;
import dev.postage.report.launch.LaunchException;
import dev.postage.report.result.ChangedMethodChecks;
import dev.postage.report.result.Note;
import dev.postage.report.verdict.LimitException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Counts and compares the ordinary tests of two commits, taking those of the base from the cache if it can.
 *
 * @param folder for files of this measurement alone
 * @param own the user's own build, if that counts the working tree
 */
record TestComparison(
        Checkout checkout,
        Branch branch,
        CommitOptions options,
        SuiteCache cache,
        Path folder,
        Optional<InPlaceBuild> own) {

    private static final String FOR_LONG_TEST = "as the change may affect a long test";

    /**
     * The two commits of a comparison.
     *
     * @param becomesBase whether a later comparison may have the working tree as its base
     * @param totalsSuffice whether {@link LongTests} that no change reaches need no costs of methods
     */
    record Branch(Commit base, Commit now, ChangedFiles changes, boolean becomesBase, boolean totalsSuffice) {}

    /** @param methods what the changed methods cost in the tests */
    record Compared(MethodComparison methods, SavedSuites base) {}

    /** @param counted its run; empty if its counts came from the cache */
    private record Base(SavedSuites saved, Optional<CountedSuites> counted) {}

    /** A limit may be meant for any module, and a change that reaches no tests still gets a report. */
    CountedSuites countWorkingTree(Findings findings) throws LaunchException, IOException, InterruptedException {
        Files.write(changedFiles(), branch.changes.names());
        // the user's build runs all tests anyway, and the next change may reach any of them
        boolean countsAll = own.isPresent() && branch.becomesBase;
        if (options.checks().limits().isEmpty() && options.subject() != Subject.SCENARIOS_OR_TESTS && !countsAll) {
            checkout.limitToChange(branch.base, branch.now);
        }
        if (options.shard().isPresent()) {
            checkout.limitToShard(options.shard().get(), branch.base, branch.now);
        }
        CountedSuites reached = countFirst(findings);
        if (!reached.suites().isEmpty()
                || reached.build().unreached().isEmpty()
                || hasTestsInOtherShards(reached.build())) {
            return reached;
        }
        checkout.includeAll();
        return count("as the changed modules have no tests");
    }

    private CountedSuites countFirst(Findings findings) throws LaunchException, IOException, InterruptedException {
        if (own.isEmpty()) {
            return count(firstRun("to count your change"));
        }
        if (!own.get().passed()) {
            Optional<CountedSuites> inPlace = new InPlaceCount(
                            checkout.inPlace(branch.now, own.get()),
                            own.get()::finish,
                            firstCounter(branch.now),
                            findings::explain)
                    .count(options.shard().isPresent());
            if (inPlace.isPresent()) {
                return inPlace.get();
            }
        }
        return count(firstRun("to count your change in a copy"));
    }

    private boolean hasTestsInOtherShards(BuildResult build) throws IOException {
        for (BuiltModule module : build.modules()) {
            if (options.shard().isPresent()
                    && !build.unreached().contains(module.name())
                    && module.folders().classes(true).stream()
                            .anyMatch(type -> type.name().matches(".*(Tests?|Spec)"))) {
                return true;
            }
        }
        return false;
    }

    /**
     * Counts the base if necessary, and adds the verdicts to the findings.
     *
     * @param counts the tests of the working tree; only a shard may have none
     */
    Compared compare(CountedSuites counts, Findings findings)
            throws LaunchException, LimitException, IOException, InterruptedException {
        if (branch.becomesBase) {
            cached().save(branch.now, counts);
        }
        HotMethodSelection hotMethods = new HotMethodSelection(
                checkout.repository(), branch.now, counts, options.checks().hot());
        Optional<SavedSuites> stored = cached().ofBase(counts);
        CountedSuites suites = counts;
        if (stored.isEmpty() && !checkout.isComparableWithCopy(branch.now)) {
            findings.explain("The tests were counted again in a copy, like those of " + branch.base.name()
                    + ", because the path of the working tree is much shorter than any temporary folder's.");
            suites = count("to count in a copy, like the base");
            stored = cached().ofBase(suites);
        }
        Base base = stored.isPresent()
                ? new Base(stored.get(), Optional.empty())
                : countBase(firstCounter(branch.base), firstRun("as the base is not cached"));
        boolean generated = addGeneratedFiles(base.saved, suites, findings);
        String why = generated ? "to count generated code by line" : "to use the same JDK as the base";
        CountedSuites latest = generated || checkout.movedToNewerJdk() ? count(why) : suites;

        LongTests unmetered = LongTests.of(base.saved, latest, branch.totalsSuffice);
        if (unmetered.recountsWorkingTree()
                || (unmetered.recountsBase() && !checkout.isComparableWithCopy(branch.now))) {
            latest = count(counter(branch.now, checkout), FOR_LONG_TEST);
        }
        if (unmetered.recountsBase()) {
            base = countBase(counter(branch.base, checkout), FOR_LONG_TEST);
        }
        LongTests.of(base.saved, latest, true).note().ifPresent(findings::explain);
        return judge(new MovedTests(base.saved, suites), base.counted, latest, hotMethods, findings);
    }

    private Base countBase(SuiteCounter counter, String why) throws LaunchException, IOException, InterruptedException {
        CountedSuites counted = counter.countBase(why, options.shard().isPresent(), branch.changes);
        return new Base(cached().save(branch.base, counted), Optional.of(counted));
    }

    /** The reason for a side's first run, which the second comparison for a support module repeats. */
    private String firstRun(String usual) {
        return checkout.supportModules().mainCode().isEmpty() ? usual : "to check a module that only tests use";
    }

    /** The agent only counts by line in the files that it is told about. Returns whether there are more of them now. */
    private boolean addGeneratedFiles(SavedSuites before, CountedSuites suites, Findings findings)
            throws LaunchException, IOException, InterruptedException {
        List<String> changed = branch.changes.names();
        List<EditedMethod> candidates =
                GeneratedFiles.candidates(before.classes().main().editsIn(suites.classes()), changed, unchangedNames());
        if (candidates.isEmpty()) {
            return false;
        }
        SourceFiles sources =
                new SourceFiles(checkout.modules(branch.now).getFirst().folder(), Map.of());
        GeneratedFiles generated = GeneratedFiles.of(candidates, suites.suites().values(), sources, changed);
        generated.note().ifPresent(findings::warn);
        Files.write(changedFiles(), generated.names(), StandardOpenOption.APPEND);
        return !generated.names().isEmpty();
    }

    /** @param counted the base's run; empty if its counts came from the cache */
    private Compared judge(
            MovedTests moved,
            Optional<CountedSuites> counted,
            CountedSuites suites,
            HotMethodSelection hotMethods,
            Findings findings)
            throws LaunchException, LimitException, IOException, InterruptedException {
        checkout.steps().step("comparing the tests");
        SavedSuites before = options.shard().isPresent() ? moved.followed().withModulesOf(suites) : moved.followed();
        MethodComparison methods = new MethodComparison(before.classes().main().editsIn(suites.classes()));
        suites.suites()
                .values()
                .forEach(suite -> methods.addWatched(suite.calls().watched()));
        RunawayWatch watch = new RunawayWatch(checkout, before, suites);
        HotPaths hot = new HotPaths(
                hotMethods.selectAll(branch.base, before, methods.edits(), findings::warn),
                cached().haveOtherLibraries());
        BranchChange change = new BranchChange(methods.edits(), hot, branch.changes, unchangedNames());
        SuiteComparison.Terms terms = new SuiteComparison.Terms(
                options.checks().limits(),
                options.checks().strict(),
                options.shard().isPresent(),
                own.isPresent());
        new SuiteComparison(branch.base.name(), before, suites, moved, change, terms)
                .addTo(findings, counter(branch.base, watch), counter(branch.now, watch))
                .forEach(methods::add);
        findings.runawayTests().addAll(watch.found());
        new ReadComparison(checkout, branch.base, branch.now, options)
                .compare(suites, before, methods.edits(), findings);
        Stream.concat(Stream.of(suites), counted.stream())
                .map(CountedSuites::lackingCounts)
                .forEach(findings.uncheckedModules()::addAll);
        findings.uncheckedModules().addAll(before.troubles().keySet());

        SuiteComparisonNotes gaps = new SuiteComparisonNotes(branch.base.name(), before, counted, suites);
        gaps.warnings(options.shard()).forEach(findings::add);
        gaps.background().forEach(findings::add);
        if (methods.edits().methods().isEmpty() && branch.changes.spareMainCode()) {
            findings.add(Note.NO_MAIN_CHANGE);
        }
        suites.build().adjustments().replacedJava().ifPresent(findings::explain);
        suites.build().adjustments().notes().forEach(findings::warn);
        before.notes().forEach(findings::warn);
        if (!new ChangedMethodChecks(findings.merged()).unchecked().isEmpty()) {
            suites.build()
                    .adjustments()
                    .howToRunOtherTests()
                    .ifPresent(text -> findings.add(new Note(
                            Note.Topic.TESTS_NOT_RUN, text, options.shard().isPresent())));
        }
        return new Compared(methods, moved.followed());
    }

    private CountedSuites count(String why) throws LaunchException, IOException, InterruptedException {
        return count(firstCounter(branch.now), why);
    }

    private CountedSuites count(SuiteCounter counter, String why)
            throws LaunchException, IOException, InterruptedException {
        checkout.leavePlace();
        return counter.count(why, options.shard().isPresent());
    }

    /** A run that only fills the cache meters every test, because the next change may reach any of them. */
    private SuiteCounter firstCounter(Commit commit) throws LaunchException {
        SuiteCounter full = counter(commit, checkout);
        return branch.totalsSuffice && !branch.changes.paths().isEmpty()
                ? new SuiteCounter(checkout, commit, full.agent().with(LongTests.OPTION))
                : full;
    }

    private SuiteCounter counter(Commit commit, Builds builds) throws LaunchException {
        return new SuiteCounter(
                builds,
                commit,
                new SuiteAgent(AgentJar.loadable(), cache.classFolder(folder), List.of("methods=" + changedFiles())));
    }

    private Set<String> unchangedNames() throws LaunchException, InterruptedException {
        return branch.changes.otherNamesIn(checkout.repository().files(branch.now.hash()));
    }

    private Path changedFiles() {
        return folder.resolve("changed-files");
    }

    CachedCounts cached() {
        return new CachedCounts(checkout, branch, cache);
    }
}
