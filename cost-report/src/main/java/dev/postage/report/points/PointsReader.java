package dev.postage.report.points;

import dev.postage.agent.counts.CountsReader;
import dev.postage.agent.counts.PointCounts;
import dev.postage.agent.counts.RawCounts;
import dev.postage.report.runs.CallTreeBuilder;
import dev.postage.report.runs.Counts;
import dev.postage.report.runs.Coverage;
import dev.postage.report.runs.Fingerprint;
import dev.postage.report.runs.MethodKey;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** Reads the counts files of some JVMs and adds them up. */
public final class PointsReader {
    /** Puts {@code $spock_feature_0_9} before {@code $spock_feature_0_10}. */
    private static final Comparator<String> BY_POSITION =
            Comparator.comparingInt(String::length).thenComparing(Comparator.naturalOrder());

    private final SortedMap<MethodKey, PointCost> points = new TreeMap<>();
    private final Set<MethodKey> inSeveral = new HashSet<>();
    private final Set<Coverage.Uncounted> failed = new HashSet<>();
    private final CallTreeBuilder paths = new CallTreeBuilder();
    private Optional<Fingerprint> conditions = Optional.empty();

    private PointsReader() {}

    /**
     * Reads all files.
     *
     * @param files at least one
     * @throws IOException when one cannot be read or is none, and when they were counted under other conditions, so that their
     *     numbers must not be added; the message names the file
     */
    public static CountedPoints read(Collection<Path> files) throws IOException {
        PointsReader reader = new PointsReader();
        Path first = files.iterator().next();
        for (Path file : files) {
            reader.add(counts(file), first, file);
        }
        return new CountedPoints(
                files.size(),
                reader.conditions.orElseThrow(),
                new ArrayList<>(reader.points.values()),
                reader.inSeveral.size(),
                reader.failed.stream()
                        .sorted(Comparator.comparing(Coverage.Uncounted::className))
                        .toList(),
                reader.paths.build());
    }

    private static RawCounts counts(Path file) throws IOException {
        try {
            return CountsReader.read(file);
        } catch (IOException e) {
            throw new IOException(file + ": " + e.getMessage(), e);
        }
    }

    private void add(RawCounts counts, Path first, Path file) throws IOException {
        Fingerprint here = PointConditions.of(counts.fingerprint(), counts.coverage());
        List<Fingerprint.Difference> differences =
                conditions.map(before -> before.differencesTo(here)).orElse(List.of());
        if (!differences.isEmpty()) {
            Fingerprint.Difference one = differences.get(0);
            throw new IOException(file + " was counted with " + one.name() + " '"
                    + one.now().orElse("") + "' and " + first + " with '"
                    + one.before().orElse("") + "': their numbers must not be added, read them one by one");
        }
        conditions = Optional.of(here);
        counts.points().forEach(point -> add(cost(key(point, counts.points()), point)));
        counts.coverage().failed().forEach(each -> failed.add(new Coverage.Uncounted(each.className(), each.reason())));
        PointPaths.add(counts, paths);
    }

    private void add(PointCost cost) {
        if (points.containsKey(cost.method())) {
            inSeveral.add(cost.method());
        }
        points.merge(cost.method(), cost, PointCost::plus);
    }

    /** Spock lets features share a name; all but the first are numbered, so that they are not taken for runs of one test. */
    private static MethodKey key(PointCounts point, List<PointCounts> all) {
        String name = point.sourceName();
        if (!name.equals(point.method().name())) {
            long earlier = all.stream()
                    .filter(other -> other.sourceName().equals(name)
                            && other.className().equals(point.className())
                            && other.method().descriptor().equals(point.method().descriptor())
                            && BY_POSITION.compare(
                                            other.method().name(),
                                            point.method().name())
                                    < 0)
                    .count();
            return key(point, earlier == 0 ? name : name + " (" + (earlier + 1) + ")");
        }
        return key(point, name);
    }

    private static MethodKey key(PointCounts point, String name) {
        return MethodKey.normalised(point.className(), name, point.method().descriptor());
    }

    private static PointCost cost(MethodKey method, PointCounts point) {
        Counts first = counts(point.first());
        return new PointCost(
                method,
                point.thrown(),
                new RunCosts(1, first, first, first),
                new RunCosts(point.runs() - 1, counts(point.later()), counts(point.lowest()), counts(point.highest())),
                point.method().name());
    }

    private static Counts counts(PointCounts.Cost cost) {
        return new Counts(cost.instructions(), cost.blocks(), cost.bytes());
    }
}
