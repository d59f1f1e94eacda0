package dev.postage.report.compare;

import dev.postage.report.compare.builds.Checkout;
import dev.postage.report.compare.builds.CommitOptions;
import dev.postage.report.compare.cache.SuiteCache;
import dev.postage.report.compare.git.Commit;
import dev.postage.report.compare.selection.TestReach;
import dev.postage.report.compare.suites.CountedSuites;
import dev.postage.report.compare.suites.PartialRun;
import dev.postage.report.compare.suites.SavedSuites;
import dev.postage.report.files.libraries.Jar;
import dev.postage.report.launch.LaunchException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** The counts of a branch's two commits in the cache, where they are filed under the libraries that they ran with. */
record CachedCounts(Checkout checkout, TestComparison.Branch branch, CommitOptions options, SuiteCache cache) {

    /**
     * The base's counts, if the cache has some that can be compared with these. If the libraries have changed, this
     * builds the base, since only a build can tell what its snapshots and version ranges resolve to today.
     */
    Optional<SavedSuites> ofBase(CountedSuites now) throws LaunchException, IOException, InterruptedException {
        Commit base = branch.base();
        Map<String, List<Jar>> current = libraries(branch.now());
        Optional<SavedSuites> found = cache.find(base, checkout.description(), current, now);
        if (found.isPresent() || !cache.mayHave(base, checkout.description(), current, now)) {
            return found;
        }
        checkout.build(base);
        return cache.find(base, checkout.description(), libraries(base), now);
    }

    /** Saves the counts of all tests of a commit, which must be checked out. */
    SavedSuites save(Commit commit, CountedSuites counted) throws LaunchException, IOException, InterruptedException {
        SavedSuites saved = SavedSuites.of(counted, checkout.mappings(commit));
        if (add(commit, counted, saved)
                && TestReach.isUsefulFor(counted.suites().values())) {
            cache.addReach(commit, request(), counted.reach(TestReach.NONE));
        }
        return saved;
    }

    /** Saves the working tree, with the base's rows for the tests that its change has not reached. */
    void carryForward(PartialRun run) throws LaunchException, IOException, InterruptedException {
        if (add(branch.now(), run.now(), run.carriedForward(checkout.mappings(branch.now())))) {
            cache.addReach(branch.now(), request(), run.now().reach(run.choice().base()));
        }
    }

    /** Returns whether the cache now has all tests of the commit. */
    private boolean add(Commit commit, CountedSuites counted, SavedSuites saved)
            throws LaunchException, IOException, InterruptedException {
        return cache.add(commit, checkout.description(), libraries(commit), counted, saved)
                && counted.build().unreached().isEmpty()
                && options.shard().isEmpty();
    }

    Optional<TestReach> reachOfBase() throws LaunchException, IOException, InterruptedException {
        return cache.findReach(branch.base(), request());
    }

    private String request() {
        return options.build().arguments() + (options.build().inPlace() ? " in place" : "");
    }

    /** Whether the two commits differ in their libraries. */
    boolean haveOtherLibraries() {
        return !filesOf(libraries(branch.base())).equals(filesOf(libraries(branch.now())));
    }

    private static Set<Path> filesOf(Map<String, List<Jar>> libraries) {
        return libraries.values().stream().flatMap(List::stream).map(Jar::file).collect(Collectors.toSet());
    }

    /**
     * The libraries of a commit. A base has the libraries of the working tree if it was not built, or if only tests and
     * documents differ.
     */
    Map<String, List<Jar>> libraries(Commit commit) {
        return checkout.libraries(branch.changes().areTestsOrDocuments() ? branch.now() : commit)
                .or(() -> checkout.libraries(branch.now()))
                .orElseThrow();
    }
}
