package dev.postage.report.compare.costtests;

import dev.postage.report.compare.builds.BuildLog;
import dev.postage.report.compare.builds.BuildResult;
import dev.postage.report.compare.builds.BuiltModule;
import dev.postage.report.compare.builds.Checkout;
import dev.postage.report.compare.builds.TestSelection;
import dev.postage.report.compare.git.Commit;
import dev.postage.report.compare.tools.FileTree;
import dev.postage.report.document.DocumentException;
import dev.postage.report.document.ReportDocument;
import dev.postage.report.launch.LaunchException;
import dev.postage.report.result.Draft;
import dev.postage.report.result.Measured;
import dev.postage.report.result.Result;
import dev.postage.report.verdict.Failed;
import dev.postage.report.verdict.Report;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Compares a project's tests with {@code @MessageCost} with what they cost at an earlier commit. Not thread-safe. */
public final class ProjectCostTests {
    /** Starts the last line of a {@code .failed} file; older versions of postage-junit do not write it. */
    private static final String TEST_NAME = "test: ";

    private static final String WHY = "to measure the cost tests";

    private final String before;
    private final Path kept;
    private final List<String> notes = new ArrayList<>();

    /**
     * @param before the name of the earlier commit
     * @param kept a folder for the baselines that are saved at that commit
     */
    public ProjectCostTests(String before, Path kept) {
        this.before = before;
        this.kept = kept;
    }

    /** Sentences about tests that were skipped or have no baseline. */
    public List<String> notes() {
        return notes;
    }

    /** Measures the earlier commit. Committed baselines are ignored, since they may be from any machine and time. */
    public void measureBase(Checkout checkout, Commit base) throws IOException, LaunchException, InterruptedException {
        Map<BuiltModule, List<CostTest>> tests = find(checkout.build(base));
        if (tests.isEmpty()) {
            return;
        }
        for (BuiltModule module : tests.keySet()) {
            deleteBaselines(module, checkout);
        }
        checkout.run(WHY, base, TestSelection.costTests(tests.keySet(), classes(tests), "save-baseline"))
                .breakdown()
                .ifPresent(why -> notes.add("The tests of " + before + " did not finish: " + why));
        for (BuiltModule module : tests.keySet()) {
            copyBaselines(baselines(module), kept(module));
        }
    }

    /** Measures the later commit: one report for each invocation of a test that was not skipped. */
    public Map<String, Result> compare(Checkout checkout, Commit now)
            throws IOException, DocumentException, LaunchException, InterruptedException {
        Map<BuiltModule, List<CostTest>> tests = find(checkout.build(now));
        if (tests.isEmpty()) {
            return Map.of();
        }
        for (BuiltModule module : tests.keySet()) {
            deleteBaselines(module, checkout);
            copyBaselines(kept(module), baselines(module));
            // tests write no results unless a folder of this name, or target, exists
            Files.createDirectories(module.folder().resolve("build"));
        }
        BuildResult run = checkout.run(WHY, now, TestSelection.costTests(tests.keySet(), classes(tests), "compare"));
        Map<String, Result> all = new LinkedHashMap<>();
        for (Map.Entry<BuiltModule, List<CostTest>> entry : tests.entrySet()) {
            checkedResults(entry.getKey(), entry.getValue(), run)
                    .forEach((name, result) -> all.put(entry.getKey().label(name), result));
        }
        return Collections.unmodifiableMap(all);
    }

    private Map<String, Result> checkedResults(BuiltModule module, List<CostTest> tests, BuildResult run)
            throws IOException, DocumentException {
        Map<String, Result> results = results(module, run.log());
        results.values().stream()
                .flatMap(result -> result.measured().stream())
                .filter(measured -> measured.before().isEmpty()
                        && measured.judgement().obstacles().isEmpty())
                .map(Measured::name)
                .forEach(name -> notes.add(
                        name + " was not measured with " + before + ": there is nothing to compare it with."));
        MissingResultCheck check = new MissingResultCheck(
                List.copyOf(results.values()),
                run.outcomes().stream()
                        .filter(outcome -> outcome.module().equals(module.folder()))
                        .toList(),
                run.breakdown());
        for (CostTest test : tests) {
            // an overload may have a result under the same name
            check.failure(test).ifPresent(failure -> results.put(test.name() + " ", report(failure)));
            check.note(test).ifPresent(notes::add);
        }
        return results;
    }

    /** By the names of their scenarios. */
    private Map<String, Result> results(BuiltModule module, BuildLog log) throws IOException, DocumentException {
        Map<String, Result> results = new TreeMap<>();
        for (Path folder : resultFolders(module)) {
            for (Path file : FileTree.files(folder, "*.json")) {
                Result result = ReportDocument.read(Files.readString(file)).result();
                if (result.scenarios().size() == 1) {
                    results.put(
                            result.scenarios().getFirst().name(),
                            Draft.of(result).against(before).finish());
                }
            }
            for (Path file : FileTree.files(folder, "*.failed")) {
                List<String> lines = Files.readString(file).strip().lines().toList();
                if (lines.size() > 1 && lines.getLast().startsWith(TEST_NAME)) {
                    String name = lines.getLast().substring(TEST_NAME.length());
                    results.put(name, report(new Failed(name, log.hideIn(lines.getFirst()))));
                }
            }
        }
        return results;
    }

    private static Set<Path> resultFolders(BuiltModule module) {
        return new TreeSet<>(List.of(
                module.folders().output().resolve("postage"),
                module.folder().resolve(Path.of("target", "postage")),
                module.folder().resolve(Path.of("build", "postage"))));
    }

    /** The folder in which postage-junit keeps a module's baselines. */
    private static Path baselines(BuiltModule module) {
        Path tests = module.folder().resolve(Path.of("src", "test"));
        return (Files.isDirectory(tests) ? tests : module.folder()).resolve("postage");
    }

    /** A symbolic link could lead out of the private checkout, to the user's own baselines. */
    private static void deleteBaselines(BuiltModule module, Checkout checkout) throws IOException, LaunchException {
        for (Path file : baselineFiles(baselines(module))) {
            if (!checkout.contains(file)) {
                throw new LaunchException(
                        "the comparison would replace " + file.toRealPath()
                                + ", which a symbolic link in the repository points to. Use a relative link within the repository");
            }
            Files.delete(file);
        }
    }

    private static void copyBaselines(Path from, Path to) throws IOException {
        for (Path file : baselineFiles(from)) {
            FileTree.copy(file, to.resolve(from.toRealPath().relativize(file)));
        }
    }

    /** The baseline files in a folder. The folder may also be a module or a package of the project. */
    private static List<Path> baselineFiles(Path folder) throws IOException {
        List<Path> baselines = new ArrayList<>();
        for (Path file : FileTree.files(Files.exists(folder) ? folder.toRealPath() : folder, "*.txt")) {
            if (Files.readString(file, StandardCharsets.ISO_8859_1).contains("baseline-version ")) {
                baselines.add(file);
            }
        }
        return baselines;
    }

    private Path kept(BuiltModule module) {
        return kept.resolve(module.name()).resolve("recorded");
    }

    private static Result report(Failed failure) {
        return Result.of(new Report(List.of(failure), false));
    }

    /** Leaves out modules without such tests. */
    public static Map<BuiltModule, List<CostTest>> find(List<BuiltModule> modules) throws IOException {
        Map<BuiltModule, List<CostTest>> tests = new LinkedHashMap<>();
        for (BuiltModule module : modules) {
            tests.put(module, CostTestFinder.in(module));
        }
        tests.values().removeIf(List::isEmpty);
        return tests;
    }

    private static List<String> classes(Map<BuiltModule, List<CostTest>> tests) {
        return tests.values().stream()
                .flatMap(List::stream)
                .map(CostTest::outermostClass)
                .distinct()
                .sorted()
                .toList();
    }
}
