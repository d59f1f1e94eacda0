package dev.postage.report.read;

import dev.postage.agent.counts.MethodCounts;
import dev.postage.agent.counts.MethodName;
import dev.postage.agent.counts.RawCounts;
import dev.postage.agent.counts.ThreadCounts;
import dev.postage.report.cost.MetricType;
import dev.postage.report.cost.suite.OutsideWork;
import dev.postage.report.cost.suite.RowKind;
import dev.postage.report.cost.suite.TestCost;
import dev.postage.report.runs.Counts;
import dev.postage.report.runs.CountsDecoder;
import dev.postage.report.runs.NoiseThresholds;
import dev.postage.report.runs.UncountedMethods;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** Splits the work of one JVM that is not part of any row's own cost into startup and the remainder. */
final class OutsideReader {
    /**
     * The classes whose work is class loading. The agent identifies one-time work only inside rows, so on other threads
     * it is recognised by these.
     */
    private static final List<String> LOADING = List.of(
            "java.lang.ClassLoader",
            "java.util.jar.",
            "java.util.zip.ZipFile",
            "jdk.internal.classfile.",
            "jdk.internal.jimage.",
            "jdk.internal.loader.",
            "jdk.internal.org.objectweb.");

    private final RawCounts counts;
    private final CountsDecoder decoder;
    private final List<TestCost> rows;
    private final List<ThreadCounts> threads;

    /** @param rows the rows of the same file */
    OutsideReader(RawCounts counts, CountsDecoder decoder, List<TestCost> rows) {
        this.counts = counts;
        this.decoder = decoder;
        this.rows = rows;
        this.threads = ThreadRoles.threadsAtExit(counts);
    }

    /**
     * Returns the work outside the rows. It is empty if the file has no counts by thread, like a service's periodic
     * snapshot, or does not separate one-time work.
     */
    Optional<OutsideWork> read(Set<String> projectClasses) {
        if (threads.isEmpty() || (counts.code().isEmpty() && !rows.isEmpty())) {
            return Optional.empty();
        }
        Counts outside = sum(threads, OutsideReader::total)
                .minus(sum(rows, OutsideReader::own))
                .positivePart();
        List<ThreadCounts> background = background(projectClasses);
        Counts remainder = sum(background, OutsideReader::total)
                .minus(sum(rows, OutsideReader::onOtherThreads))
                .positivePart()
                .combine(outside, Math::min);
        long runs = rows.stream()
                .filter(row -> row.row().kind() != RowKind.JOB)
                .mapToLong(row -> row.allRuns().runs())
                .sum();
        return Optional.of(
                new OutsideWork(runs, 1, outside.minus(remainder), remainder, sum(background, this::doubtful)));
    }

    private List<ThreadCounts> background(Set<String> project) {
        return threads.stream()
                .filter(new ThreadRoles(counts, threads)::isOther)
                .filter(thread -> thread.methods().stream()
                        .anyMatch(method -> project.contains(name(method).className())))
                .toList();
    }

    /**
     * A row's own cost. A nested row is already part of its test, except for the work that it hands to other threads.
     */
    private static Counts own(TestCost row) {
        if (row.row().nested()) {
            return row.row().handedOver().total();
        }
        return row.ownInAllRuns();
    }

    private static Counts onOtherThreads(TestCost row) {
        return row.allRuns().total().minus(row.onOwnThread().allRuns().total());
    }

    private Counts doubtful(ThreadCounts thread) {
        Counts all = total(thread);
        if (UncountedMethods.isPeriodic(counts, thread)) {
            return all;
        }
        long loading = NoiseThresholds.SYSTEM_CALLEE_FACTOR
                * thread.methods().stream()
                        .filter(this::isLoading)
                        .mapToLong(MethodCounts::instructions)
                        .sum();
        Counts usual = NoiseThresholds.USUAL_COST;
        Counts certain = all.minus(usual.map(share -> loading / usual.instructions() * share))
                .positivePart();
        boolean polls =
                thread.methods().stream().anyMatch(method -> decoder.of(method).extra(MetricType.WAITS.key()) > 0);
        return all.minus(polls ? certain.map(total -> total / NoiseThresholds.SLOWER_MACHINE_FACTOR) : certain);
    }

    private boolean isLoading(MethodCounts method) {
        return name(method).name().equals("<clinit>")
                || LOADING.stream().anyMatch(name(method).className()::startsWith);
    }

    private MethodName name(MethodCounts method) {
        return counts.methods().get(method.method());
    }

    private static Counts total(ThreadCounts thread) {
        return new Counts(thread.instructions(), thread.blocks(), thread.bytes());
    }

    private static <T> Counts sum(List<T> all, Function<T, Counts> cost) {
        return all.stream().map(cost).map(each -> each.retaining(List.of())).reduce(Counts.ZERO, Counts::plus);
    }
}
