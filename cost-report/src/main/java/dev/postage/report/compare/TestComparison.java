package dev.postage.report.compare;

import dev.postage.report.code.changes.EditedMethod;
import dev.postage.report.code.classpath.SourceFiles;
import dev.postage.report.compare.builds.Adjustments;
import dev.postage.report.compare.builds.Checkout;
import dev.postage.report.compare.builds.CommitOptions;
import dev.postage.report.compare.builds.InPlaceBuild;
import dev.postage.report.compare.builds.SuiteAgent;
import dev.postage.report.compare.cache.SuiteCache;
import dev.postage.report.compare.git.Commit;
import dev.postage.report.compare.methods.GeneratedFiles;
import dev.postage.report.compare.methods.MethodComparison;
import dev.postage.report.compare.sides.TestFindings;
import dev.postage.report.compare.suites.BranchChange;
import dev.postage.report.compare.suites.ChangedFiles;
import dev.postage.report.compare.suites.CountedSuites;
import dev.postage.report.compare.suites.HotPaths;
import dev.postage.report.compare.suites.MovedTests;
import dev.postage.report.compare.suites.PartialRun;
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
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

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

    /**
     * The two commits of a comparison.
     *
     * @param becomesBase whether a later comparison may have the working tree as its base
     * @param judgesOnlyChange whether no limit applies to a test that the change cannot reach
     */
    record Branch(Commit base, Commit now, ChangedFiles changes, boolean becomesBase, boolean judgesOnlyChange) {}

    /** @param methods what the changed methods cost in the tests */
    record Compared(TestFindings findings, MethodComparison methods, SavedSuites base) {}

    /** @param counted its run; empty if its counts came from the cache */
    private record Base(SavedSuites saved, Optional<CountedSuites> counted) {}

    /**
     * Counts the base if necessary, and judges the tests.
     *
     * @param first the tests of the working tree; only a shard may have none
     */
    Compared compare(WorkingTreeCount.Counted first)
            throws LaunchException, LimitException, IOException, InterruptedException {
        List<Note> notes = new ArrayList<>(first.notes());
        CountedSuites suites = first.suites();
        if (branch.becomesBase && first.partial().isEmpty()) {
            cached().save(branch.now, suites);
        } else if (branch.becomesBase && first.partial().get().mayBecomeBase()) {
            cached().carryForward(first.partial().get());
        }
        HotMethodSelection hotMethods = new HotMethodSelection(
                checkout.repository(), branch.now, suites, options.checks().hot());
        Optional<SavedSuites> stored =
                first.partial().isPresent() ? first.partial().map(PartialRun::comparableBase) : cached().ofBase(suites);
        if (stored.isEmpty() && !checkout.isComparableWithCopy(branch.now)) {
            notes.add(Note.background("The tests were counted again in a copy, like those of " + branch.base.name()
                    + ", because the path of the working tree is much shorter than any temporary folder's."));
            suites = countInCopy("to count in a copy, like the base");
            stored = cached().ofBase(suites);
        }
        Base base = stored.isPresent() ? new Base(stored.get(), Optional.empty()) : countBase();
        MovedTests moved = new MovedTests(base.saved, suites);

        // the agent only counts by line in the files that it is told about
        Optional<GeneratedFiles> generated = generatedFiles(base.saved, suites);
        generated.flatMap(GeneratedFiles::note).ifPresent(text -> notes.add(Note.warning(text)));
        if (generated.isPresent() && !generated.get().names().isEmpty()) {
            Files.write(changedFiles(), generated.get().names(), StandardOpenOption.APPEND);
            suites = countInCopy("to count generated code by line");
        } else if (checkout.movedToNewerJdk()) {
            suites = countInCopy("to use the same JDK as the base");
        }
        Compared judged = judge(moved, base.counted, suites, hotMethods);
        return new Compared(judged.findings.between(notes, List.of()), judged.methods, judged.base);
    }

    private Base countBase() throws LaunchException, IOException, InterruptedException {
        CountedSuites counted = counter(branch.base)
                .countBase(
                        firstRun("as the base is not cached"), options.shard().isPresent(), branch.changes);
        return new Base(cached().save(branch.base, counted), Optional.of(counted));
    }

    /** The reason for a side's first run, which the second comparison for a support module repeats. */
    String firstRun(String usual) {
        return checkout.supportModules().mainCode().isEmpty() ? usual : "to check a module that only tests use";
    }

    private Optional<GeneratedFiles> generatedFiles(SavedSuites before, CountedSuites suites)
            throws LaunchException, IOException, InterruptedException {
        List<String> changed = branch.changes.names();
        List<EditedMethod> candidates =
                GeneratedFiles.candidates(before.classes().main().editsIn(suites.classes()), changed, unchangedNames());
        if (candidates.isEmpty()) {
            return Optional.empty();
        }
        SourceFiles sources =
                new SourceFiles(checkout.modules(branch.now).getFirst().folder(), Map.of());
        return Optional.of(GeneratedFiles.of(candidates, suites.suites().values(), sources, changed));
    }

    /** @param counted the base's run; empty if its counts came from the cache */
    private Compared judge(
            MovedTests moved, Optional<CountedSuites> counted, CountedSuites suites, HotMethodSelection hotMethods)
            throws LaunchException, LimitException, IOException, InterruptedException {
        checkout.steps().step("comparing the tests");
        SavedSuites before = options.shard().isPresent() ? moved.followed().withModulesOf(suites) : moved.followed();
        MethodComparison methods = new MethodComparison(before.classes().main().editsIn(suites.classes()));
        suites.suites()
                .values()
                .forEach(suite -> methods.addWatched(suite.calls().watched()));
        List<String> onHotMethods = new ArrayList<>();
        HotPaths hot = new HotPaths(
                hotMethods.selectAll(branch.base, before, methods.edits(), onHotMethods::add),
                cached().haveOtherLibraries());
        BranchChange change = new BranchChange(methods.edits(), hot, branch.changes, unchangedNames());
        SuiteComparison.Terms terms = new SuiteComparison.Terms(
                options.checks().limits(),
                options.checks().strict(),
                options.shard().isPresent(),
                own.isPresent());
        SuiteComparison.Compared compared = new SuiteComparison(
                        branch.base.name(), before, suites, moved, change, terms)
                .compare(counter(branch.base), counter(branch.now), counted);
        compared.workloads().forEach(methods::add);
        TestFindings found = new ReadComparison(checkout, branch.base, branch.now, options)
                .addTo(compared.findings(), suites, before, methods.edits());

        SuiteComparisonNotes gaps = new SuiteComparisonNotes(branch.base.name(), before, counted, suites);
        List<Note> notes = new ArrayList<>(gaps.warnings(options.shard()));
        notes.addAll(gaps.background());
        if (methods.edits().methods().isEmpty() && branch.changes.spareMainCode()) {
            notes.add(Note.NO_MAIN_CHANGE);
        }
        notes.addAll(notesOnBuilds(suites.build().adjustments(), before, found));
        return new Compared(found.between(Note.warnings(onHotMethods), notes), methods, moved.followed());
    }

    private List<Note> notesOnBuilds(Adjustments adjustments, SavedSuites before, TestFindings found) {
        List<Note> notes = new ArrayList<>();
        adjustments.replacedJava().ifPresent(text -> notes.add(Note.background(text)));
        notes.addAll(Note.warnings(adjustments.notes()));
        notes.addAll(Note.warnings(before.notes()));
        if (!new ChangedMethodChecks(found.merged()).unchecked().isEmpty()) {
            adjustments
                    .howToRunOtherTests()
                    .ifPresent(text -> notes.add(new Note(
                            Note.Topic.TESTS_NOT_RUN, text, options.shard().isPresent())));
        }
        return notes;
    }

    CountedSuites countInCopy(String why) throws LaunchException, IOException, InterruptedException {
        checkout.leavePlace();
        return counter(branch.now).count(why, options.shard().isPresent());
    }

    /** Tells the agent which files to count by line. */
    void nameChangedFiles() throws IOException {
        Files.write(changedFiles(), branch.changes.names());
    }

    SuiteCounter counter(Commit commit) throws LaunchException {
        return new SuiteCounter(
                checkout,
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
        return new CachedCounts(checkout, branch, options, cache);
    }
}
