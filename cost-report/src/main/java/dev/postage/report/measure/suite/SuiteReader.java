package dev.postage.report.measure.suite;

import dev.postage.agent.counts.CodeCounts;
import dev.postage.agent.counts.CountedMetric;
import dev.postage.agent.counts.CountsReader;
import dev.postage.agent.counts.PointCounts;
import dev.postage.agent.counts.RawCounts;
import dev.postage.report.cost.MetricId;
import dev.postage.report.cost.OutsideWork;
import dev.postage.report.cost.ProcessCost;
import dev.postage.report.cost.SuiteCost;
import dev.postage.report.cost.TestCost;
import dev.postage.report.cost.TestDetails;
import dev.postage.report.files.TextFile;
import dev.postage.report.runs.CallTreeBuilder;
import dev.postage.report.runs.CountsDecoder;
import dev.postage.report.runs.Coverage;
import dev.postage.report.runs.Fingerprint;
import dev.postage.report.runs.MethodKey;
import dev.postage.report.runs.MetricLabels;
import dev.postage.report.runs.Observations;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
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
import java.util.function.Function;
import java.util.stream.Collectors;

/** Adds up the counts files of several JVMs, such as the forks of a build. */
public final class SuiteReader {

    private final Path firstFile;
    private final Fingerprint fingerprint;
    private final SortedSet<String> requested;

    /** The metrics that every file so far has. Files of earlier releases lack the built-in ones. */
    private final SortedSet<String> metrics;

    private final TreeMap<String, String> uncountedBuiltIns = new TreeMap<>();
    private final Set<String> countedMetrics = new HashSet<>();
    private final SortedMap<String, String> metricProblems = new TreeMap<>();
    private final SortedMap<String, String> uncountable = new TreeMap<>();
    private final SortedMap<MethodKey, TestCost> tests = new TreeMap<>();
    private final Set<Coverage.Uncounted> failed = new HashSet<>();
    private final SortedMap<MethodKey, String> leftOut = new TreeMap<>();
    private final CodeReader code = new CodeReader();
    private final CallTreeBuilder paths = new CallTreeBuilder();
    private final Map<MethodKey, Long> runsInPaths = new HashMap<>();
    private final List<ProcessCost> processes = new ArrayList<>();
    private final List<OutsideWork> outside = new ArrayList<>();
    private final List<String> snapshots = new ArrayList<>();
    private final Set<String> libraryWarnings = new TreeSet<>();

    private SuiteReader(Path firstFile, RawCounts first) {
        this.firstFile = firstFile;
        this.fingerprint = SuiteFingerprint.of(first);
        this.requested = requested(first);
        this.metrics = labels(first);
    }

    /**
     * Reads the counts files that the user named.
     *
     * @param directory what the names are relative to
     * @param names files, folders and patterns; if empty, the folders that the manual suggests
     * @throws IOException if a file is missing or damaged, the files were counted under different conditions, no test ran, or
     *     a requested metric could not be counted. The message tells the user what to do
     */
    public static SuiteCost read(Path directory, List<String> names) throws IOException {
        return read(directory, names, file -> BuildFolders.around(file, directory));
    }

    /** The same for counts files that have been moved away from their build. */
    public static SuiteCost read(Path directory, List<String> names, BuildFolders build) throws IOException {
        return read(directory, names, file -> List.of(build));
    }

    private static SuiteCost read(Path directory, List<String> names, Function<Path, List<BuildFolders>> builds)
            throws IOException {
        List<Path> files = List.copyOf(new CountsFiles(directory).find(names));
        RawCounts first = counts(files.get(0));
        SuiteReader reader = new SuiteReader(files.get(0), first);
        reader.add(files.get(0), first);
        for (Path file : files.subList(1, files.size())) {
            RawCounts counts = counts(file);
            reader.requireSameConditions(file, counts);
            reader.add(file, counts);
        }
        return reader.suite(files, files.stream().map(builds).collect(Collectors.toCollection(LinkedHashSet::new)));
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
        List<Fingerprint.Difference> differences = fingerprint.differencesTo(SuiteFingerprint.of(counts));
        if (!differences.isEmpty()) {
            Fingerprint.Difference first = differences.get(0);
            throw incompatible(
                    file, first.name(), first.now().orElse(""), first.before().orElse(""));
        }
        if (!requested(counts).equals(requested)) {
            throw incompatible(file, "metrics", String.join(", ", requested(counts)), String.join(", ", requested));
        }
    }

    private IOException incompatible(Path file, String condition, String value, String firstValue) {
        return new IOException(
                file + " was counted with " + condition + " '" + value + "' and " + firstFile + " with '" + firstValue
                        + "', so their numbers cannot be added. Delete the outdated file, or read them one by one");
    }

    private void add(Path file, RawCounts counts) {
        CountsDecoder decoder = new CountsDecoder(counts);
        List<TestCost> rows = addRows(counts, decoder);
        counts.service().ifPresent(service -> processes.add(ServiceReader.process(service, rows, decoder)));
        new OutsideReader(counts, decoder, rows).read(code.classNames()).ifPresent(outside::add);
        if (ServiceReader.isSnapshot(counts)) {
            snapshots.add(file.getFileName().toString());
        }
        Optional.ofNullable(counts.fingerprint().get(Observations.LIBRARY_WARNINGS))
                .ifPresent(libraryWarnings::add);
        addMetrics(counts, decoder);
        failed.addAll(CountsDecoder.uncounted(counts.coverage().failed().stream()
                // the agent has named the tests that such a problem affects
                .filter(problem -> counts.code().isEmpty() || !problem.isTransient())
                .toList()));
        SuiteCallTree.add(counts, paths);
    }

    private List<TestCost> addRows(RawCounts counts, CountsDecoder decoder) {
        Optional<BiFunction<PointCounts, CodeCounts.Point, TestDetails>> details =
                counts.code().map(recorded -> code.add(counts, recorded, decoder));
        List<TestCost> rows = new ArrayList<>();
        for (int i = 0; i < counts.points().size(); i++) {
            int index = i;
            TestCost row = RowReader.read(counts, index, decoder, details);
            rows.add(row);
            runsInPaths.merge(
                    row.method(), counts.paths().isEmpty() ? 0 : row.allRuns().runs(), Long::sum);
            tests.merge(row.method(), row, TestCost::plus);
            counts.code()
                    .map(recorded -> recorded.points().get(index).problem())
                    .filter(problem -> !problem.isEmpty())
                    .ifPresent(problem -> leftOut.put(row.method(), problem));
        }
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

    private SuiteCost suite(List<Path> files, Set<List<BuildFolders>> builds) throws IOException {
        tests.keySet().removeAll(leftOut.keySet());
        if (tests.isEmpty() && !leftOut.isEmpty()) {
            MethodKey test = leftOut.firstKey();
            throw new IOException("no test or listener could be counted. " + TestCost.nameOf(test)
                    + " is left out, because " + leftOut.get(test));
        }
        if (tests.isEmpty() && !CountsFiles.unfinished(files).isEmpty()) {
            throw new IOException("the counts files contain no tests, and "
                    + CountsFiles.unfinished(files).get(0)
                    + " is missing because its JVM is still running or was killed. Run the tests again");
        }
        if (tests.isEmpty() && !snapshots.isEmpty()) {
            throw new NoTestsException("the service had handled no request when it last wrote " + snapshots.get(0)
                    + ". Send one and wait a few seconds, or run 'postage snapshot' for the current counts");
        }
        if (tests.isEmpty()) {
            throw new NoTestsException(
                    "the counts files contain no tests or listeners. Check that none was skipped or failed in its set-up, or name yours with the agent option"
                            + " test=package.Class#method or delivery=package.Class#method. With apart=off or pin=on,"
                            + " the agent"
                            + " does not count tests separately"
                            + libraryWarnings.stream()
                                    .findFirst()
                                    .map(warning -> ". " + warning)
                                    .orElse(""));
        }
        requireAllCounted();
        for (String label : metrics) {
            if (MetricId.parse(label).isEmpty()) {
                throw new IOException(firstFile + " has the metric " + label
                        + ", which this release does not know. Read it with the release whose agent wrote it");
            }
        }
        return new SuiteCost(
                files.size(),
                fingerprint,
                MetricId.standardAnd(metrics),
                List.copyOf(tests.values()),
                paths.build(),
                tests.keySet().stream()
                        .mapToLong(row -> runsInPaths.getOrDefault(row, 0L))
                        .sum(),
                failed.stream()
                        .sorted(Comparator.comparing(Coverage.Uncounted::className))
                        .toList(),
                CountsFiles.unfinished(files),
                metricProblems,
                uncountedBuiltIns,
                leftOut,
                code.code(builds, tests.keySet()),
                processes.stream()
                        .reduce(ProcessCost::plus)
                        .filter(any -> tests.values().stream()
                                .anyMatch(test -> test.row().isRequest())),
                List.copyOf(snapshots),
                List.copyOf(libraryWarnings),
                outside.stream().reduce(OutsideWork::plus).filter(all -> all.jvms() == files.size()));
    }

    /** A missing class is an error only if no JVM has it. */
    private void requireAllCounted() throws IOException {
        SortedMap<String, String> problems = new TreeMap<>(metricProblems);
        problems.keySet().removeAll(countedMetrics);
        problems.putAll(uncountable);
        if (!problems.isEmpty()) {
            throw new IOException(
                    CountsDecoder.cannotCount(problems) + " Correct the agent option metrics= and run the tests again");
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
