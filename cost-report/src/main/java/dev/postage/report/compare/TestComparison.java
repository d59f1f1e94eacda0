package dev.postage.report.compare;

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
import dev.postage.report.compare.suites.ChangedFiles;
import dev.postage.report.compare.suites.CountedSuites;
import dev.postage.report.compare.suites.HotPaths;
import dev.postage.report.compare.suites.InPlaceCount;
import dev.postage.report.compare.suites.MovedTests;
import dev.postage.report.compare.suites.RunawayWatch;
import dev.postage.report.compare.suites.SavedSuites;
import dev.postage.report.compare.suites.SuiteComparison;
import dev.postage.report.compare.suites.SuiteComparisonNotes;
import dev.postage.report.compare.suites.SuiteCounter;
import dev.postage.report.cost.code.changes.EditedMethod;
import dev.postage.report.document.Account;
import dev.postage.report.document.PatchCoverage;
import dev.postage.report.files.libraries.Jar;
import dev.postage.report.launch.AgentJar;
import dev.postage.report.launch.LaunchException;
import dev.postage.report.launch.classpath.SourceFiles;
import dev.postage.report.verdict.LimitException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Counts and compares the ordinary tests of two commits, taking those of the base from the cache if it can.
 *
 * @param folder for files of this measurement alone
 * @param own the user's own build, if that counts the working tree
 * @param becomesBase whether a later comparison may have the working tree as its base
 */
record TestComparison(
        Checkout checkout,
        Commit base,
        Commit now,
        ChangedFiles changes,
        CommitOptions options,
        SuiteCache cache,
        Path folder,
        Optional<InPlaceBuild> own,
        boolean becomesBase) {

    /** @param methods what the changed methods cost in the tests */
    record Result(MethodComparison methods, SavedSuites base) {}

    /** A limit may be meant for any module, and a change that reaches no tests still gets a report. */
    CountedSuites countWorkingTree(Findings findings) throws LaunchException, IOException, InterruptedException {
        Files.write(changedFiles(), changes.names());
        // the user's build runs all tests anyway, and the next change may reach any of them
        boolean countsAll = own.isPresent() && becomesBase;
        if (options.limits().isEmpty() && options.subject() != Subject.SCENARIOS_OR_TESTS && !countsAll) {
            checkout.limitToChange(base, now);
        }
        if (options.shard().isPresent()) {
            checkout.limitToShard(options.shard().get(), base, now);
        }
        Optional<CountedSuites> inPlace = own.isEmpty() || own.get().passed()
                ? Optional.empty()
                : new InPlaceCount(
                                checkout.inPlace(now, own.get()),
                                own.get()::finish,
                                counter(now, checkout),
                                findings.background()::add)
                        .count(options.shard().isPresent());
        String why = firstRun(own.isEmpty() ? "to count your change" : "to count your change in a copy");
        CountedSuites reached = inPlace.isPresent() ? inPlace.get() : count(why);
        if (!reached.suites().isEmpty()
                || reached.build().unreached().isEmpty()
                || hasTestsInOtherShards(reached.build())) {
            return reached;
        }
        checkout.includeAll();
        return count("as the changed modules have no tests");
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
    Result compare(CountedSuites counts, Findings findings)
            throws LaunchException, LimitException, IOException, InterruptedException {
        if (becomesBase) {
            save(now, counts);
        }
        HotMarks marks = new HotMarks(checkout.repository(), now, counts, options.hot());
        Optional<SavedSuites> cached = cachedBase(counts);
        CountedSuites suites = counts;
        if (cached.isEmpty() && !checkout.isComparableWithCopy(now)) {
            findings.background()
                    .add("The tests were counted again in a copy, like those of " + base.name()
                            + ", because the path of the working tree is much shorter than any temporary folder's.");
            suites = count("to count in a copy, like the base");
            cached = cachedBase(suites);
        }
        Optional<CountedSuites> counted = cached.isPresent()
                ? Optional.empty()
                : Optional.of(counter(base, checkout)
                        .countBase(
                                firstRun("as the base is not cached"),
                                options.shard().isPresent(),
                                changes));
        SavedSuites before = cached.isPresent() ? cached.get() : save(base, counted.orElseThrow());
        boolean generated = addGeneratedFiles(before, suites, findings);
        String why = generated ? "to count generated code by line" : "to use the same JDK as the base";
        CountedSuites latest = generated || checkout.movedToNewerJdk() ? count(why) : suites;
        return judge(new MovedTests(before, suites), counted, latest, marks, findings);
    }

    /** The reason for a side's first run, which the second comparison for a support module repeats. */
    private String firstRun(String usual) {
        return checkout.supportModules().mainCode().isEmpty() ? usual : "to check a module that only tests use";
    }

    /** The agent only counts by line in the files that it is told about. Returns whether there are more of them now. */
    private boolean addGeneratedFiles(SavedSuites before, CountedSuites suites, Findings findings)
            throws LaunchException, IOException, InterruptedException {
        List<String> changed = changes.names();
        List<EditedMethod> candidates =
                GeneratedFiles.candidates(before.code().editsIn(suites.classes()), changed, unchangedNames());
        if (candidates.isEmpty()) {
            return false;
        }
        SourceFiles sources = new SourceFiles(checkout.modules(now).get(0).folder(), Map.of());
        GeneratedFiles generated = GeneratedFiles.of(candidates, suites.suites().values(), sources, changed);
        generated.note().ifPresent(findings.notes()::add);
        Files.write(changedFiles(), generated.names(), StandardOpenOption.APPEND);
        return !generated.names().isEmpty();
    }

    /** @param counted the base's run; empty if its counts came from the cache */
    private Result judge(
            MovedTests moved, Optional<CountedSuites> counted, CountedSuites suites, HotMarks marks, Findings findings)
            throws LaunchException, LimitException, IOException, InterruptedException {
        checkout.steps().step("comparing the tests");
        SavedSuites before = options.shard().isPresent() ? moved.followed().withModulesOf(suites) : moved.followed();
        MethodComparison methods = new MethodComparison(before.code().editsIn(suites.classes()));
        suites.suites().values().forEach(suite -> methods.addWatched(suite.watched()));
        RunawayWatch watch = new RunawayWatch(checkout, before, suites);
        new SuiteComparison(
                        base.name(),
                        before,
                        suites,
                        moved,
                        methods.edits(),
                        new HotPaths(
                                marks.withThoseOf(base, before, methods.edits(), findings.notes()),
                                hasOtherLibraries()),
                        changes,
                        unchangedNames(),
                        options.limits(),
                        options.strict(),
                        options.shard().isPresent(),
                        own.isPresent())
                .addTo(findings, counter(base, watch), counter(now, watch))
                .forEach(methods::add);
        findings.runawayTests().addAll(watch.found());
        new ReadComparison(checkout, base, now, options).compare(suites, before, methods.edits(), findings);
        Stream.concat(Stream.of(suites), counted.stream())
                .map(CountedSuites::lackingCounts)
                .forEach(findings.uncheckedModules()::addAll);
        findings.uncheckedModules().addAll(before.troubles().keySet());
        List<String> notes = findings.notes();
        SuiteComparisonNotes gaps = new SuiteComparisonNotes(base.name(), before, counted, suites);
        notes.addAll(gaps.warnings(options.shard()));
        findings.background().addAll(gaps.background());
        if (methods.edits().methods().isEmpty() && changes.spareMainCode()) {
            findings.background().add(PatchCoverage.SAME_MAIN_CODE);
        }
        suites.build().adjustments().replacedJava().ifPresent(findings.background()::add);
        notes.addAll(suites.build().adjustments().notes());
        notes.addAll(before.notes());
        if (!new Account(findings.merged()).uncheckedMethods().isEmpty()) {
            suites.build()
                    .adjustments()
                    .howToRunOtherTests()
                    .ifPresent((options.shard().isPresent() ? findings.background() : notes)::add);
        }
        return new Result(methods, moved.followed());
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
        SavedSuites saved = SavedSuites.of(counted, checkout.mappings(commit));
        cache.add(commit, checkout.description(), libraries(commit), counted, saved);
        return saved;
    }

    private CountedSuites count(String why) throws LaunchException, IOException, InterruptedException {
        checkout.leavePlace();
        return counter(now, checkout).count(why, options.shard().isPresent());
    }

    private SuiteCounter counter(Commit commit, Builds builds) throws LaunchException {
        return new SuiteCounter(
                builds,
                commit,
                new SuiteAgent(AgentJar.loadable(), cache.classFolder(folder), List.of("methods=" + changedFiles())));
    }

    private boolean hasOtherLibraries() {
        return !filesOf(libraries(base)).equals(filesOf(libraries(now)));
    }

    private static Set<Path> filesOf(Map<String, List<Jar>> libraries) {
        return libraries.values().stream().flatMap(List::stream).map(Jar::file).collect(Collectors.toSet());
    }

    private Set<String> unchangedNames() throws LaunchException, InterruptedException {
        return changes.otherNamesIn(checkout.repository().files(now.hash()));
    }

    private Path changedFiles() {
        return folder.resolve("changed-files");
    }

    /** A base has the libraries of the working tree if it was not built, or if only tests and documents differ. */
    Map<String, List<Jar>> libraries(Commit commit) {
        return checkout.libraries(changes.areTestsOrDocuments() ? now : commit)
                .or(() -> checkout.libraries(now))
                .orElseThrow();
    }
}
