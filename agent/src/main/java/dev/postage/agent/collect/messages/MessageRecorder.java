package dev.postage.agent.collect.messages;

import dev.postage.agent.boot.PostageInside;
import dev.postage.agent.boot.PostageMessages;
import dev.postage.agent.boot.PostageThread;
import dev.postage.agent.collect.classes.TypeSizes;
import dev.postage.agent.counts.MessageLog;
import dev.postage.agent.sites.ClassSites;
import dev.postage.agent.sites.MethodSite;
import dev.postage.agent.sites.MetricSite;
import dev.postage.agent.sites.SiteRegistry;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Records what each message of the later half of a run costs. A message lasts until the next one begins, so it includes
 * the work that it has handed to other threads, if the program waits for that. Thread-safe.
 */
public final class MessageRecorder extends PostageMessages {
    private static final int NO_LOOP = -1;

    private final Columns columns;
    private final int unit;
    private final int half;
    private final Thread[] ofJvm;
    private final Thread main = Thread.currentThread();

    /** One for each loop that may still turn out to be the message loop, or the one of a named handler. */
    private final List<MessageSeries> series = new ArrayList<>();

    private boolean hasRead;
    private long messages;

    /** The thread of the message that is under way, or null. */
    private Thread handling;

    private boolean overlapped;

    /**
     * Create it on the main thread, before counting begins.
     *
     * @param unit what a message is, as in {@link PostageMessages}
     * @param half how many messages warm up, and how many follow them
     * @param running the threads that exist now
     */
    public MessageRecorder(SiteRegistry registry, int unit, int half, Thread[] running) {
        this.columns = new Columns(registry);
        this.unit = unit;
        this.half = half;
        this.ofJvm = running.clone();
        // initialising these classes later would use up the program's hash codes
        Columns trial = new Columns(registry);
        var unused = List.of(
                trial.plan(0),
                trial.plan(registry.size() - 1),
                new MethodSite("", "", 0, 0),
                ClassSites.ofType(""),
                new MetricSite(0, 0, 0, ""),
                new MessageSeries(NO_LOOP, "", trial.sums(), 0));
    }

    @Override
    protected synchronized void begin() {
        if (unit == ITERATION) {
            return;
        }
        overlapped |= handling != null && messages >= half;
        handling = Thread.currentThread();
        messages++;
        if (messages == half + 1L) {
            series.add(new MessageSeries(NO_LOOP, "", read(), half));
        } else {
            close();
        }
        var unused = takeArgument();
    }

    @Override
    protected synchronized void end() {
        handling = null;
        // with 'inside', nothing but its tasks is counted after the last message, and they may still be running
        if (unit == DELIVERY && messages == 2L * half && !PostageInside.on) {
            close();
        }
    }

    private void close() {
        if (!series.isEmpty() && !series.get(0).isFull() && !overlapped) {
            series.get(0).add(read(), takeArgument());
        }
        keepsEndedThreads &=
                !overlapped && !(series.size() == 1 && series.get(0).isFull());
    }

    @Override
    protected synchronized void pass(int candidate, String place, long iteration) {
        for (int i = series.size() - 1; i >= 0; i--) {
            MessageSeries each = series.get(i);
            // of the candidates that get halfway in the same message, the last one is the outermost
            boolean passedOver = iteration == half && (each.size() == 0 || each.loop == candidate);
            boolean tooFast = each.loop == candidate && iteration > 2L * half + 1;
            if (passedOver || tooFast) {
                series.remove(i);
            } else if (each.loop == candidate && !each.isFull()) {
                each.add(read(), null);
            }
        }
        if (iteration == half) {
            series.add(new MessageSeries(candidate, place, read(), half));
        }
    }

    private long[] read() {
        keepsEndedThreads = true;
        for (PostageThread state = takeEndedThread(); state != null; state = takeEndedThread()) {
            if (isCounted(state)) {
                columns.add(state, !hasRead);
            }
        }
        for (PostageThread state : threads()) {
            if (!state.leftMessages && isCounted(state)) {
                columns.add(state, !hasRead);
            }
        }
        hasRead = true;
        return columns.sums();
    }

    private boolean isCounted(PostageThread state) {
        if (unit == DELIVERY && !PostageInside.on) {
            return state.hasDelivered;
        }
        for (Thread thread : ofJvm) {
            if (thread == state.thread) {
                return thread == main;
            }
        }
        return true;
    }

    /** Writes the {@link #result}, if there is one. */
    public void write(Path file, TypeSizes sizes) throws IOException {
        Optional<MessageLog> log = result(sizes);
        if (log.isPresent()) {
            log.get().write(file);
        }
    }

    /** What was recorded, at exit; empty if messages overlapped, or if there were not as many as planned. */
    private synchronized Optional<MessageLog> result(TypeSizes sizes) {
        if (unit != ITERATION) {
            close();
        }
        boolean asPlanned = !overlapped && (unit == ITERATION || messages == 2L * half);
        MessageSeries busiest = null;
        for (MessageSeries each : series) {
            // a loop that tests its condition at the end jumps back one time less
            if (each.size() >= Math.max(1, half - 1) && (busiest == null || each.instructions > busiest.instructions)) {
                busiest = each;
            }
        }
        return asPlanned && busiest != null ? Optional.of(busiest.log(columns, sizes)) : Optional.empty();
    }
}
