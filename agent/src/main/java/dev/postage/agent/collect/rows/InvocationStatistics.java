package dev.postage.agent.collect.rows;

import dev.postage.agent.boot.PostageMethodCosts;
import dev.postage.agent.collect.totals.CodeUse;
import dev.postage.agent.collect.totals.InvocationCost;
import dev.postage.agent.counts.MethodName;
import dev.postage.agent.counts.PointCounts;
import dev.postage.agent.counts.ProductionCounts;
import dev.postage.agent.counts.ServiceCounts;
import java.util.List;

/**
 * The costs of one test, delivery point or endpoint: its first invocation, and the total, minimum and maximum of the later ones.
 * Thread-safe.
 */
public final class InvocationStatistics {
    private final String className;
    private final String sourceName;
    private MethodName method;
    private long runs;
    private long thrown;
    private int seededRuns;
    private volatile boolean advised;
    private InvocationCost first;
    private InvocationCost later;
    private InvocationCost firstHandedOver;
    private InvocationCost laterHandedOver;
    private RunTotals firstRequest;
    private final Extremes extremes;

    final RowSplit split = new RowSplit();

    /** In a handler's row, whether responses wait for it. Guarded by the split of the row that includes it. */
    boolean awaited;

    /** What a test has handed over. Unlike a request's, its other costs leave that out. */
    public final HandedOverCosts handedOver;

    public volatile ServiceCounts.Kind kind = ServiceCounts.Kind.TEST;

    /** Whether any run has also counted towards another row. */
    public volatile boolean nested;

    /** Whether it declares tests, and so counts as set-up and not as a test. */
    public volatile boolean container;

    /** @param width how many numbers a cost has */
    InvocationStatistics(String className, MethodName method, String sourceName, int width) {
        this.first = InvocationCost.zero(width);
        this.later = first;
        this.handedOver = new HandedOverCosts(first);
        this.firstHandedOver = first;
        this.laterHandedOver = first;
        this.extremes = new Extremes(width);
        this.sourceName = sourceName;
        this.className = className;
        this.method = method;
    }

    synchronized long runs() {
        return runs;
    }

    /** The seed for a run that begins, from the test's name and the number of that run. */
    public synchronized long nextSeed() {
        return ((31L * className.hashCode() + sourceName.hashCode()) << Integer.SIZE) + seededRuns++;
    }

    int width() {
        return later.totals.length;
    }

    /** The binary name of the class that declares the method. */
    public synchronized String declaringClass() {
        return method.className();
    }

    /** Sets the class of the lambda that is a Kotest test's body, which is known only once it runs. */
    public synchronized void bodyIn(String lambdaClass) {
        method = new MethodName(lambdaClass, method.name(), method.descriptor());
    }

    /**
     * Adds a run.
     *
     * @param ended whether by an exception
     * @return whether it is the first
     */
    public synchronized boolean add(InvocationCost cost, boolean ended) {
        thrown += ended ? 1 : 0;
        if (++runs == 1) {
            first = cost;
        } else {
            later = later.plus(cost);
            extremes.add(new RunTotals(cost, 1), false);
        }
        return runs == 1;
    }

    /**
     * Adds a request that has finished, but may still grow.
     *
     * @param handedOver the part of the cost that is not from its initial slice; null for none
     * @param messages how many runs it counts as, unless it is the first
     * @return its totals so far, to be passed to {@link #grow}
     */
    public synchronized RunTotals addRequest(
            InvocationCost cost, InvocationCost handedOver, int messages, boolean failed) {
        RunTotals run = new RunTotals(InvocationCost.zero(width()), runs == 0 ? 1 : messages);
        if (runs == 0) {
            firstRequest = run;
        } else {
            extremes.add(run, true);
        }
        runs += run.messages;
        thrown += failed ? run.messages : 0;
        grow(run, cost, handedOver);
        return run;
    }

    /** Adds more work to a request. */
    public synchronized void grow(RunTotals run, InvocationCost cost, InvocationCost handedOver) {
        if (run == firstRequest) {
            first = first.plus(cost);
            firstHandedOver = handedOver == null ? firstHandedOver : firstHandedOver.plus(handedOver);
            return;
        }
        later = later.plus(cost);
        laterHandedOver = handedOver == null ? laterHandedOver : laterHandedOver.plus(handedOver);
        run.add(cost);
        extremes.grew(run);
    }

    /** The name of its row. */
    public String name() {
        return className.isEmpty() ? sourceName : className + "." + sourceName;
    }

    /** Prints advice beside the test's failure, because a build that has failed never gets as far as the report. */
    public void adviseOnStackSize() {
        if (!advised) {
            advised = true;
            System.err.println("postage agent, note: " + className + "." + sourceName
                    + " overflowed the stack. Counted code needs more stack, so if this test passes without the agent,"
                    + " start its JVM with -Xss8m. If the JVM already has an -Xss, double it, and again if need be.");
        }
    }

    /** Adds this row to the lists of the counts file, unless no run has ended. */
    public void addTo(List<PointCounts> counts, List<ServiceCounts.Row> rows, CodeCountsBuilder code) {
        if (container) {
            addAsSetUp(code);
            return;
        }
        InvocationCost ofFirst;
        InvocationCost ofLater;
        synchronized (this) {
            if (runs == 0) {
                return;
            }
            counts.add(counts(first, later, extremes));
            rows.add(new ServiceCounts.Row(kind, nested, firstHandedOver.counts(), laterHandedOver.counts()));
            ofFirst = first;
            ofLater = later;
        }
        // this reads jars, for which requests must not wait
        code.add(code.details(ofFirst.details, ofLater.details).with(handedOver.counts(code)));
        if (PostageMethodCosts.on) {
            code.add(handedOver.scaffolding(ofFirst, ofLater, extremes, code));
        }
    }

    /** Adds this set-up method or container to the counts file, if it has run any main code. */
    public synchronized void addAsSetUp(CodeCountsBuilder code) {
        boolean onOtherThreads = handedOver.ranMainCode();
        if (onOtherThreads || first.details.inclusive != CodeUse.NONE || later.details.inclusive != CodeUse.NONE) {
            // the test engine starts its own threads from whichever container comes first
            HandedOverCosts others = onOtherThreads ? handedOver : new HandedOverCosts(InvocationCost.zero(width()));
            InvocationCost ofFirst = others.plus(first, true);
            InvocationCost ofLater = others.plus(later, false);
            code.add(new ProductionCounts.SetUp(
                    counts(ofFirst, ofLater, others.extremes(extremes)),
                    code.details(ofFirst.details, ofLater.details),
                    others.scaffolding(first, later, extremes, code)));
        }
    }

    private PointCounts counts(InvocationCost ofFirst, InvocationCost ofLater, Extremes range) {
        // a counts file has no source names for set-up
        String name = container ? sourceName.concat(ProductionCounts.CONTAINER) : method.name();
        return new PointCounts(
                className,
                new MethodName(method.className(), name, method.descriptor()),
                runs,
                thrown,
                ofFirst.counts(),
                ofLater.counts(),
                range.lowest(true),
                range.highest(true),
                sourceName);
    }
}
