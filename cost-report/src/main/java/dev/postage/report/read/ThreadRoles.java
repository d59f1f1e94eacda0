package dev.postage.report.read;

import dev.postage.agent.counts.Mark;
import dev.postage.agent.counts.MethodName;
import dev.postage.agent.counts.RawCounts;
import dev.postage.agent.counts.ServiceCounts;
import dev.postage.agent.counts.ThreadCounts;
import dev.postage.report.cost.suite.RowKind;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Classifies the threads of one JVM. Outside the rows, some only prepare tests, while others may do real work that no
 * row shows.
 */
final class ThreadRoles {
    /**
     * The threads of the Java launcher, Spring's developer tools and test frameworks, and shutdown hooks that are named
     * as such.
     */
    private static final Pattern LIFECYCLE =
            Pattern.compile("main|restartedMain|Test worker|DestroyJavaVM|(?i).*shutdown.*");

    private final RawCounts counts;
    private final Set<MethodName> tests;
    private final Set<String> testPools;

    ThreadRoles(RawCounts counts, List<ThreadCounts> threads) {
        this.counts = counts;
        this.tests = IntStream.range(0, counts.points().size())
                .filter(index -> ServiceRowReader.kind(counts, index) == RowKind.TEST)
                .mapToObj(index -> counts.points().get(index).method())
                .collect(Collectors.toSet());
        this.testPools =
                threads.stream().filter(this::ranTest).map(ThreadRoles::pool).collect(Collectors.toSet());
    }

    /** The counts of each thread at exit; empty for a snapshot of a JVM that is still running. */
    static List<ThreadCounts> threadsAtExit(RawCounts counts) {
        return counts.snapshots().stream()
                .filter(snapshot -> snapshot.mark().kind() == Mark.Kind.EXIT)
                .flatMap(snapshot -> snapshot.threads().stream())
                .toList();
    }

    /**
     * Whether a thread does other work than starting the program, setting up and running tests, or handling requests.
     */
    boolean isOther(ThreadCounts thread) {
        return !LIFECYCLE.matcher(thread.name()).matches() && !isInRows(thread) && !testPools.contains(pool(thread));
    }

    /**
     * Whether an entry represents requests whose work is all in rows. The entry for all requests together also includes
     * any that never reached a row.
     */
    private boolean isInRows(ThreadCounts thread) {
        boolean someIncomplete = counts.service().stream()
                .flatMap(service -> service.background().stream())
                .anyMatch(row -> row.name().equals(ServiceCounts.INCOMPLETE));
        return thread.name().startsWith(ServiceCounts.THREAD_PREFIX)
                && !(someIncomplete && thread.name().equals(ServiceCounts.THREAD_PREFIX + "(all)"));
    }

    private boolean ranTest(ThreadCounts thread) {
        return thread.methods().stream()
                .anyMatch(cost -> tests.contains(counts.methods().get(cost.method())));
    }

    /**
     * A thread's name without its worker number. When tests run in parallel, one worker may set up a class whose tests
     * the others run.
     */
    private static String pool(ThreadCounts thread) {
        return thread.name().replaceFirst("-worker-[0-9]+$", "");
    }
}
