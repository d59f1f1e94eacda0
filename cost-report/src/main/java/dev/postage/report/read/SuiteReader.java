package dev.postage.report.read;

import dev.postage.agent.counts.CodeCounts;
import dev.postage.agent.counts.CountedMetric;
import dev.postage.agent.counts.CountsFormatException;
import dev.postage.agent.counts.CountsReader;
import dev.postage.agent.counts.InclusiveCost;
import dev.postage.agent.counts.PointCounts;
import dev.postage.agent.counts.ProductionCounts;
import dev.postage.agent.counts.RawCounts;
import dev.postage.agent.counts.RepeatedCall;
import dev.postage.report.code.changes.ProjectCode;
import dev.postage.report.cost.MetricId;
import dev.postage.report.cost.suite.BeyondRows;
import dev.postage.report.cost.suite.OutsideWork;
import dev.postage.report.cost.suite.ProcessCost;
import dev.postage.report.cost.suite.SuiteCalls;
import dev.postage.report.cost.suite.SuiteCost;
import dev.postage.report.cost.suite.SuiteProblems;
import dev.postage.report.cost.suite.SuiteReads;
import dev.postage.report.cost.suite.SuiteSource;
import dev.postage.report.cost.suite.TestCost;
import dev.postage.report.cost.suite.TestDetails;
import dev.postage.report.files.TextFile;
import dev.postage.report.runs.CallTreeBuilder;
import dev.postage.report.runs.CountsDecoder;
import dev.postage.report.runs.Fingerprint;
import dev.postage.report.runs.MethodKey;
import dev.postage.report.runs.MetricLabels;
import dev.postage.report.runs.StoredMetadata;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.stream.Collectors;

/** Adds up the counts files of several JVMs, such as the forks of a build. */
public final class SuiteReader {

    /** Whether all files come from one build that has ended, so that none is outdated or still to come. */
    private final boolean oneBuild;

    private final List<Path> files = new ArrayList<>();
    private final SortedSet<String> unfinished = new TreeSet<>();
    private final List<Fingerprint> conditions = new ArrayList<>();
    private final SortedSet<String> requested = new TreeSet<>();

    /** The metrics that every file so far has. Files of earlier releases lack the built-in ones. */
    private final SortedSet<String> metrics = new TreeSet<>();

    private final TreeMap<String, String> uncountedBuiltIns = new TreeMap<>();
    private final Set<String> countedMetrics = new HashSet<>();
    private final SortedMap<String, String> metricProblems = new TreeMap<>();
    private final SortedMap<String, String> uncountable = new TreeMap<>();
    private final SortedMap<MethodKey, TestCost> tests = new TreeMap<>();
    private final Map<MethodKey, TestCost> setUps = new HashMap<>();
    private final List<InclusiveCost> background = new ArrayList<>();
    private final List<RepeatedCall> watched = new ArrayList<>();
    private SuiteReads reads = SuiteReads.NONE;
    private final CountingProblems problems = new CountingProblems();
    private final CodeReader code = new CodeReader();
    private final CallTreeBuilder paths = new CallTreeBuilder();
    private final Map<MethodKey, Long> runsInPaths = new HashMap<>();
    private final List<ProcessCost> processes = new ArrayList<>();
    private final List<OutsideWork> outside = new ArrayList<>();
    private final List<String> snapshots = new ArrayList<>();
    private final Set<String> warnings = new TreeSet<>();

    /** The warning about tests that only have stale counts; empty if there are none. */
    private Optional<String> staleTests = Optional.empty();

    private SuiteReader(boolean oneBuild) {
        this.oneBuild = oneBuild;
    }

    /**
     * Reads the counts files that the user named, except the stale ones.
     *
     * @param directory what the names are relative to
     * @param names files, folders and patterns; if empty, the folders that the manual suggests
     * @throws IOException if a file is missing or damaged, the files were counted under different conditions, no test
     *     ran, or a requested metric could not be counted. The message tells the user what to do
     */
    public static SuiteCost read(Path directory, List<String> names) throws IOException {
        return new SuiteReader(false).readAll(directory, names, Optional.empty());
    }

    /**
     * Reads the counts files of a build that Postage has run. Its JVMs may have different options, and a missing or
     * damaged file only loses the tests of its own JVM.
     */
    public static SuiteCost read(Path directory, List<String> names, BuildFolders build) throws IOException {
        return new SuiteReader(true).readAll(directory, names, Optional.of(build));
    }

    private SuiteCost readAll(Path directory, List<String> names, Optional<BuildFolders> given) throws IOException {
        Set<Path> found = new CountsFiles(directory).find(names);
        unfinished.addAll(CountsFiles.unfinished(found));
        if (!oneBuild) {
            leaveOutStale(found, directory);
        }
        Set<List<BuildFolders>> builds = new LinkedHashSet<>();
        for (Path file : found) {
            Optional<BuildFolders> build = given.isPresent() ? given : BuildFolders.describedBeside(file);
            try {
                RawCounts counts = counts(file);
                boolean hasMainCode = counts.code().isPresent()
                        && code.addClasses(counts.code().get(), build.map(BuildFolders::layout));
                add(file, counts, hasMainCode);
                builds.add(given.isPresent() ? List.of(given.get()) : candidates(file, directory));
            } catch (IOException e) {
                if (!oneBuild || !(e.getCause() instanceof CountsFormatException)) {
                    throw e;
                }
                unfinished.add(file.getFileName().toString());
            }
        }
        return suite(builds);
    }

    /** Removes the stale files, unless all are stale, so that the report has something to show. */
    private void leaveOutStale(Set<Path> found, Path directory) throws IOException {
        Set<Path> classFolders = new HashSet<>();
        for (Path file : found) {
            candidates(file, directory)
                    .forEach(build -> classFolders.addAll(build.layout().classFolders()));
        }
        classFolders.removeIf(folder -> !Files.isDirectory(folder));
        StaleCounts stale = new StaleCounts(classFolders);
        for (Path file : found) {
            stale.add(file, counts(file));
        }
        List<Path> old = stale.files();
        SortedSet<String> tests = stale.testsWithoutCounts();
        if (!tests.isEmpty()) {
            staleTests = Optional.of(tests.first() + (tests.size() > 1 ? " and " + (tests.size() - 1) + " more" : "")
                    + " only ran before the code changed. Run the tests again, or delete the old counts files.");
            warnings.add(staleTests.get());
        }
        if (!old.isEmpty() && old.size() < found.size()) {
            old.forEach(found::remove);
            warnings.add("Left out " + old.size() + " of the counts files, such as "
                    + old.getFirst().getFileName() + ", because the code has changed since they were written.");
        }
    }

    private static List<BuildFolders> candidates(Path file, Path directory) throws IOException {
        return BuildFolders.describedBeside(file).map(List::of).orElseGet(() -> BuildFolders.around(file, directory));
    }

    private static RawCounts counts(Path file) throws IOException {
        try {
            return CountsReader.read(file);
        } catch (OutOfMemoryError e) {
            throw TextFile.tooLargeForHeap(file, e);
        } catch (IOException e) {
            throw new IOException(file + ": " + e.getMessage(), e);
        }
    }

    private void requireSameConditions(Path file, RawCounts counts) throws IOException {
        List<Fingerprint.Difference> differences = conditions.getFirst().differencesTo(SuiteFingerprint.of(counts));
        if (!differences.isEmpty()) {
            Fingerprint.Difference first = differences.getFirst();
            throw incompatible(
                    file, first.name(), first.now().orElse(""), first.before().orElse(""));
        }
        if (!requested(counts).equals(requested)) {
            throw incompatible(file, "metrics", String.join(", ", requested(counts)), String.join(", ", requested));
        }
    }

    private IOException incompatible(Path file, String condition, String value, String firstValue) {
        return new IOException(file + " was counted with " + condition + " '" + value + "' and " + files.getFirst()
                + " with '" + firstValue
                + "', so their numbers cannot be added. Delete the outdated file, or read them one by one");
    }

    private void add(Path file, RawCounts counts, boolean hasMainCode) throws IOException {
        addConditions(file, counts);
        CountsDecoder decoder = new CountsDecoder(counts);
        List<TestCost> rows = addRows(counts, decoder, hasMainCode);
        List<TestCost> disjoint = rows.stream().filter(row -> !row.isHandler()).toList();
        counts.service().ifPresent(service -> processes.add(ServiceRowReader.process(service, disjoint, decoder)));
        new OutsideReader(counts, decoder, disjoint).read(code.classNames()).ifPresent(outside::add);
        if (ServiceRowReader.isSnapshot(counts)) {
            snapshots.add(file.getFileName().toString());
        }
        StoredMetadata.read(counts.fingerprint()).warnings().libraries().ifPresent(warnings::add);
        watched.addAll(RepeatedCall.in(counts.fingerprint()));
        reads = reads.plus(SuiteReads.in(counts.fingerprint()));
        addMetrics(counts, decoder);
        problems.add(counts, rows);
        SuiteCallTree.add(counts, paths);
    }

    private void addConditions(Path file, RawCounts counts) throws IOException {
        if (files.isEmpty()) {
            requested.addAll(requested(counts));
            metrics.addAll(labels(counts));
        } else if (!oneBuild) {
            requireSameConditions(file, counts);
        }
        files.add(file);
        conditions.add(oneBuild || conditions.isEmpty() ? SuiteFingerprint.of(counts) : conditions.getFirst());
    }

    /** Returns the rows of the file's tests, with their scaffolding. */
    private List<TestCost> addRows(RawCounts counts, CountsDecoder decoder, boolean hasMainCode) {
        Optional<BiFunction<PointCounts, CodeCounts.Point, TestDetails>> details =
                counts.code().map(recorded -> code.add(counts, recorded, decoder));
        List<TestCost> rows = new RowReader(counts, decoder, details).read();
        for (TestCost row : rows) {
            if (!counts.paths().isEmpty() && !row.isHandler()) {
                runsInPaths.merge(row.method(), row.allRuns().runs(), Long::sum);
            }
        }
        List<TestCost> added = rows;
        Optional<ProductionCounts> production = counts.code().flatMap(CodeCounts::production);
        if (hasMainCode && production.isPresent()) {
            background.addAll(production.get().background());
            added = new ProductionReader(counts, decoder, details.orElseThrow()).read(rows, production.get());
        }
        added.forEach(row -> (row.isSetUp() ? setUps : tests).merge(row.method(), row, TestCost::plus));
        return rows;
    }

    private void addMetrics(RawCounts counts, CountsDecoder decoder) {
        decoder.uncountedMetrics().forEach(uncountedBuiltIns::putIfAbsent);
        metrics.retainAll(labels(counts));
        metrics.removeAll(uncountedBuiltIns.keySet());
        for (CountedMetric metric : counts.metrics()) {
            if (metric.problem().isEmpty()) {
                countedMetrics.add(MetricLabels.canonical(metric.label()));
            } else if (metric.lacksClass()) {
                metricProblems.putIfAbsent(MetricLabels.canonical(metric.label()), metric.problem());
            } else if (MetricLabels.isRequested(metric.label())) {
                uncountable.putIfAbsent(MetricLabels.canonical(metric.label()), metric.problem());
            }
        }
    }

    private SuiteCost suite(Set<List<BuildFolders>> builds) throws IOException {
        SortedMap<MethodKey, String> leftOut = problems.leaveOut(tests.values());
        tests.keySet().removeAll(leftOut.keySet());
        requireTests(leftOut);
        requireAllCounted();
        setUps.keySet().removeAll(tests.keySet());
        tests.putAll(setUps);
        ProjectCode project = code.code(builds, tests.keySet());
        SuiteSource source = new SuiteSource(
                files.size(),
                SuiteFingerprint.union(conditions),
                MetricId.standardAnd(metrics),
                List.copyOf(unfinished),
                List.copyOf(snapshots));
        long runs = tests.keySet().stream()
                .mapToLong(row -> runsInPaths.getOrDefault(row, 0L))
                .sum();
        SuiteCalls calls = new SuiteCalls(paths.build(), runs, List.copyOf(watched), reads);
        SuiteProblems lacking = new SuiteProblems(
                problems.failed(),
                metricProblems,
                uncountedBuiltIns,
                leftOut,
                List.copyOf(warnings),
                whyIncomplete(project));
        return new SuiteCost(source, List.copyOf(tests.values()), project, calls, beyondRows(), lacking);
    }

    private BeyondRows beyondRows() {
        boolean hasRequests =
                tests.values().stream().anyMatch(test -> test.row().isRequest());
        boolean knowsAllWork = outside.size() == files.size() && unfinished.isEmpty();
        return new BeyondRows(
                hasRequests ? processes.stream().reduce(ProcessCost::plus) : Optional.empty(),
                knowsAllWork ? outside.stream().reduce(OutsideWork::plus) : Optional.empty(),
                List.copyOf(background));
    }

    private List<String> whyIncomplete(ProjectCode project) {
        List<String> reasons = new ArrayList<>(problems.ofWholeSuite(project.files()));
        if (!oneBuild) {
            unfinished.forEach(file -> reasons.add("The JVM that writes " + file + " is still running or was killed."));
        }
        staleTests.ifPresent(reasons::add);
        return List.copyOf(reasons);
    }

    private void requireTests(SortedMap<MethodKey, String> leftOut) throws IOException {
        if (tests.isEmpty() && !leftOut.isEmpty()) {
            MethodKey test = leftOut.firstKey();
            throw new IOException("no test or listener could be counted. " + TestCost.nameOf(test)
                    + " is left out, because " + leftOut.get(test));
        }
        if (tests.isEmpty() && !unfinished.isEmpty()) {
            throw new IOException("the counts files contain no tests, and "
                    + unfinished.first()
                    + " is missing because its JVM is still running or was killed. Run the tests again");
        }
        if (tests.isEmpty() && !snapshots.isEmpty()) {
            throw new NoTestsException("the service had handled no request when it last wrote " + snapshots.getFirst()
                    + ". Send one and wait a few seconds, or run 'postage snapshot' for the current counts");
        }
        if (tests.isEmpty()) {
            String warning =
                    warnings.isEmpty() ? "" : ". " + warnings.iterator().next();
            throw new NoTestsException("the counts files contain no tests or listeners. Check that none was skipped or"
                    + " failed in its set-up, or name yours with the agent option test=package.Class#method or"
                    + " delivery=package.Class#method. With apart=off or pin=on, the agent does not count tests"
                    + " separately" + warning);
        }
    }

    /** Fails if a requested metric could not be counted. A missing class is an error only if no JVM has it. */
    private void requireAllCounted() throws IOException {
        SortedMap<String, String> reasons = new TreeMap<>(metricProblems);
        reasons.keySet().removeAll(countedMetrics);
        reasons.putAll(uncountable);
        if (!reasons.isEmpty()) {
            throw new IOException(
                    CountsDecoder.cannotCount(reasons) + " Correct the agent option metrics= and run the tests again");
        }
        for (String label : metrics) {
            if (MetricId.parse(label).isEmpty()) {
                throw new IOException(files.getFirst() + " has the metric " + label
                        + ", which this release does not know. Read it with the release whose agent wrote it");
            }
        }
    }

    private static SortedSet<String> requested(RawCounts counts) {
        SortedSet<String> labels = labels(counts);
        labels.removeIf(label -> !MetricLabels.isRequested(label));
        return labels;
    }

    private static SortedSet<String> labels(RawCounts counts) {
        return counts.metrics().stream()
                .map(CountedMetric::label)
                .filter(label -> CountsDecoder.isCount(label))
                .map(MetricLabels::canonical)
                .collect(Collectors.toCollection(TreeSet::new));
    }
}
