package dev.postage.agent.options;

import dev.postage.agent.instrument.metric.ExtraMetric;
import dev.postage.agent.instrument.plan.CounterLayout;
import dev.postage.agent.instrument.plan.CountingUnit;
import dev.postage.agent.instrument.plan.DeliveryPoint;
import dev.postage.agent.library.handler.OwnCode;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * The agent's options: {@code key=value} pairs separated by commas. A comma in a value is doubled, as in
 * {@code delivery=shop.Till#rings up,, twice}.
 *
 * @param out where the counts file goes
 * @param deliveries delivery points; empty for the known listener annotations
 * @param inside count only these methods and what they call; empty to count everything
 * @param expected number of deliveries planned, 0 when unknown
 * @param threads name patterns of the threads written to the file; empty for all
 * @param excluded class name patterns that are not counted
 * @param pinned whether sources of nondeterminism, such as seeds and hash codes, are fixed
 * @param cacheFile the cache of instrumented classes (option {@code woven}); empty to instrument every class in every
 *     JVM
 * @param unit what counts as an instruction; empty for the most exact unit that this JVM allows
 * @param tree whether to count by call path too
 * @param jdkCacheFile a read-only cache of JDK classes that were instrumented without delivery points; empty if there
 *     is none
 * @param timed whether the program gets the virtual clock; requires Postage's patched {@code java.base}
 * @param separateRows whether each test and listener is counted separately
 * @param tests further test methods, besides those with a known annotation
 * @param treeOfDeliveries whether to write only the call paths that ran between the first and the last delivery
 * @param treeOfBackground whether the work outside requests has call paths too
 * @param realDate whether the program gets the real date from the start, even with the virtual clock
 * @param contacts where the program's contacts with the outside world are logged; empty if nobody will read them
 * @param isolated whether the JVM halts before it touches anything that another JVM may share; requires
 *     {@code contacts}
 * @param metrics what is counted in addition to instructions, objects and bytes
 * @param workUnderLocks whether to count {@code locks.instructions}
 * @param retained whether to measure the live memory after the last planned delivery, or at exit if none is planned
 * @param dumps the folder that gets a heap dump with each measurement of the live memory
 * @param lines the packages and classes whose call paths are split by source line; {@code -} is the unnamed package
 * @param warmUp how many deliveries end before counting by call path begins; 0 to begin at the start
 * @param iterations the number of messages of a program without a delivery point, if its message loop is to be looked
 *     for; otherwise 0
 * @param held whether the program only starts once a byte has arrived on standard input
 * @param startupJar where to write the classes that the JVM loaded before the agent, instrumented for later JVMs to
 *     start with
 * @param requests whether requests get rows
 * @param requestThreads whether snapshots also list each of those rows as a thread
 * @param own the code in which handlers of unknown frameworks get rows; empty if there is none
 * @param snapshotSeconds how often a running service writes its counts; or one of the constants of
 *     {@code LiveSnapshots}
 * @param longTimeouts whether the timeouts of test frameworks are extended
 * @param fixedSeeds whether the random numbers of each test depend only on its name
 * @param skipsFailures whether a test's run has no cost if it ends with an exception
 * @param methods the names of the changed source files, if the project's methods are totalled with their callees
 * @param byLine whether every call in them gets its own cost too, without that of the project's other code
 * @param scaffolding the absolute paths of the folders and jars of other modules that only the tests depend on
 * @param progress the file that names the running test; empty if nobody will read it
 * @param messages what is measured of single messages
 */
public record AgentOptions(
        Path out,
        List<DeliveryPoint> deliveries,
        List<DeliveryPoint> inside,
        long expected,
        List<Pattern> threads,
        List<Pattern> excluded,
        boolean pinned,
        Optional<CountingUnit> unit,
        boolean tree,
        Optional<Path> cacheFile,
        Optional<Path> jdkCacheFile,
        boolean timed,
        boolean separateRows,
        List<DeliveryPoint> tests,
        boolean treeOfDeliveries,
        boolean treeOfBackground,
        boolean realDate,
        Optional<Path> contacts,
        boolean isolated,
        List<ExtraMetric> metrics,
        boolean workUnderLocks,
        boolean retained,
        Optional<Path> dumps,
        List<String> lines,
        long warmUp,
        long iterations,
        boolean held,
        Optional<Path> startupJar,
        boolean requests,
        boolean requestThreads,
        Optional<OwnCode> own,
        long snapshotSeconds,
        boolean longTimeouts,
        boolean fixedSeeds,
        boolean skipsFailures,
        Optional<Set<String>> methods,
        boolean byLine,
        List<String> scaffolding,
        Optional<Path> progress,
        MessageOptions messages) {

    /**
     * Reads the text after {@code -javaagent:jar=}.
     *
     * @throws IllegalArgumentException on an unknown key, a key without value, a bad value or a missing {@code out}
     */
    public static AgentOptions parse(String text) {
        return OptionParser.parse(text);
    }

    /**
     * Describes the options that may affect the instrumentation of any class. A method that is named with its class is part of that
     * class's own key instead. Built by hand, because a record's {@code toString} uses method handles.
     */
    public String cacheKey(CountingUnit counted) {
        StringBuilder text = new StringBuilder(jdkCacheKey(counted));
        // delivery points replace the known listeners
        text.append(deliveries.isEmpty() ? "" : ", delivery points");
        appendAnnotations(deliveries, ", ", text);
        appendAnnotations(inside, ", inside ", text);
        if (separateRows) {
            text.append(", tests");
        }
        for (DeliveryPoint test : tests) {
            text.append(", test ").append(test.text());
        }
        return text.toString();
    }

    private static void appendAnnotations(List<DeliveryPoint> deliveryPoints, String prefix, StringBuilder text) {
        for (DeliveryPoint deliveryPoint : deliveryPoints) {
            if (deliveryPoint.isAnnotation()) {
                text.append(prefix).append(deliveryPoint.text());
            }
        }
    }

    /** Describes the options that affect the instrumentation of classes without delivery points. */
    public String jdkCacheKey(CountingUnit counted) {
        return (pinned ? "pinned, " : "not pinned, ")
                .concat(tree ? "by call path, " : "")
                .concat(timed ? "time by work, " : "")
                .concat(layout(counted) == CounterLayout.BUFFERS ? "buffered, " : "")
                .concat(counted.word());
    }

    /**
     * The iteration after which the second snapshot is taken; the first is taken half-way. Call paths must cover the
     * whole second half. A proof of exactness needs a part of it, which shows a disturbance in the other part as a
     * mismatch.
     */
    public long lastSnapshotIteration() {
        return tree ? iterations : iterations - iterations / 4;
    }

    /**
     * Chooses the layout of the counters. Buffers only pay off with the optimising compiler, and some options need
     * pages.
     */
    public CounterLayout layout(CountingUnit counted) {
        if (tree) {
            return CounterLayout.PATHS;
        }
        boolean needsPages = workUnderLocks || retained || requestThreads;
        return counted == CountingUnit.OUTSIDE_INTRINSICS && !needsPages ? CounterLayout.BUFFERS : CounterLayout.PAGES;
    }

    /** Whether contacts with the outside world matter, because the date or the random seeds may be fixed. */
    public boolean tracksContacts() {
        return pinned || timed;
    }

    /** Whether a delivery point may be in a JDK class, in which case the shared JDK cache can't be used. */
    public boolean mayDeliverInJdk() {
        for (DeliveryPoint delivery : deliveries) {
            if (delivery.mayBeInJdk()) {
                return true;
            }
        }
        return false;
    }
}
