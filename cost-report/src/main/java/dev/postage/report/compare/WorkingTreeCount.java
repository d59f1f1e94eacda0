package dev.postage.report.compare;

import dev.postage.report.compare.builds.BuildResult;
import dev.postage.report.compare.builds.BuiltModule;
import dev.postage.report.compare.builds.ChangedModules;
import dev.postage.report.compare.builds.Checkout;
import dev.postage.report.compare.builds.CommitOptions;
import dev.postage.report.compare.builds.CommitOptions.Subject;
import dev.postage.report.compare.builds.InPlaceBuild;
import dev.postage.report.compare.builds.TestSelection;
import dev.postage.report.compare.selection.TestChoice;
import dev.postage.report.compare.selection.TestReach;
import dev.postage.report.compare.suites.CountedSuites;
import dev.postage.report.compare.suites.InPlaceCount;
import dev.postage.report.compare.suites.PartialRun;
import dev.postage.report.launch.LaunchException;
import dev.postage.report.result.Note;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Makes the first run of the working tree's tests. It counts only those that the change can reach if the cached base
 * shows that this is worth it, and otherwise all, in the user's own build if there is one.
 */
record WorkingTreeCount(TestComparison tests, Checkout checkout, TestComparison.Branch branch) {
    /** @param partial present if only some of the tests were counted */
    record Counted(CountedSuites suites, Optional<PartialRun> partial, List<Note> notes) {
        /** That of all tests, as in {@link CountedSuites#effort}. */
        long effort() {
            return suites.effort()
                    + partial.map(PartialRun::skippedInstructions).orElse(0L);
        }
    }

    WorkingTreeCount(TestComparison tests) {
        this(tests, tests.checkout(), tests.branch());
    }

    Counted count() throws LaunchException, IOException, InterruptedException {
        CommitOptions options = tests.options();
        tests.nameChangedFiles();
        checkout.limitToClasses(Set.of());
        // a limit may be meant for any module, and the next change may reach any test
        if (options.checks().limits().isEmpty() && options.subject() != Subject.SCENARIOS_OR_TESTS && !fillsCache()) {
            checkout.limitToChange(branch.base(), branch.now());
        }
        if (options.shard().isPresent()) {
            checkout.limitToShard(options.shard().get(), branch.base(), branch.now());
        }
        Optional<TestReach> reach = maySelect() ? tests.cached().reachOfBase() : Optional.empty();
        if (reach.isEmpty() || checkout.mayOpen(branch.now(), branch.changes().paths())) {
            return countAll("to count your change");
        }
        Optional<PartialRun> partial = countReached(reach.get());
        if (partial.isPresent()) {
            return new Counted(
                    partial.get().now(), partial, List.of(partial.get().note()));
        }
        checkout.limitToClasses(Set.of());
        return countAll("as the change may reach any test");
    }

    /** Whether this is the test job of a commit that others will be compared with. */
    private boolean fillsCache() {
        return tests.own().isPresent() && branch.becomesBase();
    }

    private boolean maySelect() {
        List<String> files = branch.changes().paths();
        return branch.judgesOnlyChange()
                && !files.isEmpty()
                && ChangedModules.areSources(files)
                && tests.options().shard().isEmpty()
                && checkout.supportModules().mainCode().isEmpty()
                && (tests.own().isEmpty() || checkout.resemblesWorkingTree());
    }

    /** Empty if all tests have to be counted after all. */
    private Optional<PartialRun> countReached(TestReach reach)
            throws LaunchException, IOException, InterruptedException {
        Optional<BuildResult> built = buildWithoutCounting()
                .filter(result -> result.failures().isEmpty())
                .filter(result -> ChangedModules.areBuiltBy(
                        result.modules(),
                        checkout.rootOf(branch.now()),
                        branch.changes().paths()));
        Optional<TestChoice> choice = built.isEmpty()
                ? Optional.empty()
                : TestChoice.of(reach, built.get().allClasses());
        if (choice.isEmpty()) {
            return Optional.empty();
        }
        checkout.limitToClasses(choice.get().classes());
        checkout.adoptClasses(branch.now());
        CountedSuites counted;
        try {
            counted = tests.countInCopy("to count what your change reaches");
        } catch (LaunchException _) {
            // a test may need the others, and any other failure will repeat
            return Optional.empty();
        }
        return tests.cached()
                .ofBase(counted)
                .map(base -> new PartialRun(choice.get(), base, counted))
                .filter(run -> run.stands() && (!fillsCache() || run.mayBecomeBase()));
    }

    /** Empty if the user's build has not loaded Postage. */
    private Optional<BuildResult> buildWithoutCounting() throws LaunchException, IOException, InterruptedException {
        if (tests.own().isEmpty()) {
            return Optional.of(checkout.run("", branch.now(), TestSelection.NONE));
        }
        Optional<InPlaceBuild.Attempt> attempt =
                checkout.inPlace(branch.now(), tests.own().get()).run(Optional.empty());
        tests.own().get().finish();
        return attempt.map(InPlaceBuild.Attempt::result);
    }

    private Counted countAll(String why) throws LaunchException, IOException, InterruptedException {
        List<Note> notes = new ArrayList<>();
        Optional<CountedSuites> inPlace = Optional.empty();
        Optional<InPlaceBuild> due = tests.own().filter(build -> !build.passed());
        if (due.isPresent()) {
            inPlace = new InPlaceCount(
                            checkout.inPlace(branch.now(), due.get()),
                            due.get()::finish,
                            tests.counter(branch.now()),
                            text -> notes.add(Note.background(text)))
                    .count(tests.options().shard().isPresent());
        }
        CountedSuites suites = inPlace.isPresent()
                ? inPlace.get()
                : tests.countInCopy(tests.firstRun(due.isPresent() ? why + " in a copy" : why));
        // a change that reaches no tests still gets a report
        if (suites.suites().isEmpty()
                && !suites.build().unreached().isEmpty()
                && !hasTestsInOtherShards(suites.build())) {
            checkout.includeAll();
            suites = tests.countInCopy("as the changed modules have no tests");
        }
        return new Counted(suites, Optional.empty(), notes);
    }

    private boolean hasTestsInOtherShards(BuildResult build) throws IOException {
        for (BuiltModule module : build.modules()) {
            if (tests.options().shard().isPresent()
                    && !build.unreached().contains(module.name())
                    && module.folders().classes(true).stream()
                            .anyMatch(type -> type.name().matches(".*(Tests?|Spec)"))) {
                return true;
            }
        }
        return false;
    }
}
