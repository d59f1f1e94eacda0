package dev.postage.agent.collect;

import dev.postage.agent.boot.PostageMethodMeter;
import dev.postage.agent.boot.PostageReads;
import dev.postage.agent.counts.InclusiveCost;
import dev.postage.agent.counts.ReadPath;
import dev.postage.agent.sites.SiteRegistry;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * Records the call paths on which the main code uses a database or a server. Reading the stack is slow, so it is
 * sampled: reads that look the same on the meter can only differ in their lines. Thread-safe.
 */
public final class ReadPaths extends PostageReads {
    /** Among reads that look the same, the stack is sampled for this many, and then at each power of two. */
    private static final int FIRST_SAMPLES = 16;

    private static final int MOST_CHARACTERS = 16_000_000;

    private final SiteRegistry registry;
    private final Map<Long, long[]> times = new HashMap<>();
    private final Set<String> lines = new TreeSet<>();
    private int characters;
    private boolean incomplete;

    /** @param registry has the texts of the statements */
    public ReadPaths(SiteRegistry registry) {
        this.registry = registry;
    }

    @Override
    protected void record(PostageMethodMeter meter, int what) {
        try {
            if (isSampled(meter, what)) {
                List<ReadPath.Step> steps = ReadSteps.in(new Throwable().getStackTrace(), mainClasses(meter));
                String statement = what < 0 ? "" : registry.entry(what).sites().className();
                add(steps.isEmpty() ? null : new ReadPath(kindOf(what), statement, steps).line());
            }
        } catch (RuntimeException | VirtualMachineError e) {
            // the failure must not reach the program
            add(null);
        }
    }

    private synchronized boolean isSampled(PostageMethodMeter meter, int what) {
        long hash = what;
        for (int frame = 1; frame <= meter.top; frame++) {
            hash = meter.mainRowOf(frame) == 0 ? hash : hash * 0x9E3779B97F4A7C15L + meter.keys[meter.mainRowOf(frame)];
        }
        times.putIfAbsent(hash, new long[1]);
        long seen = ++times.get(hash)[0];
        return seen <= FIRST_SAMPLES || Long.bitCount(seen) == 1;
    }

    private static ReadPath.Kind kindOf(int what) {
        return switch (what) {
            case REQUEST -> ReadPath.Kind.HTTP;
            case LOOK_UP -> ReadPath.Kind.LOOK_UP;
            case MOCK -> ReadPath.Kind.MOCK;
            default -> ReadPath.Kind.SQL;
        };
    }

    private static Set<String> mainClasses(PostageMethodMeter meter) {
        Set<String> classes = new HashSet<>();
        for (int frame = 1; frame <= meter.top; frame++) {
            if (meter.mainRowOf(frame) > 0) {
                classes.add(
                        InclusiveCost.parse(meter.names[meter.mainRowOf(frame)]).className());
            }
        }
        return classes;
    }

    /** @param line null if the path could not be read */
    private synchronized void add(String line) {
        if (line == null || characters > MOST_CHARACTERS) {
            incomplete = true;
        } else if (lines.add(line)) {
            characters += line.length();
        }
    }

    @Override
    public synchronized String findings() {
        return String.join("", lines) + (incomplete ? ReadPath.INCOMPLETE : "");
    }
}
