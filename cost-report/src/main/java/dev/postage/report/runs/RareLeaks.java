package dev.postage.report.runs;

import dev.postage.agent.counts.LiveMemory;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Finds the types that gain too few live objects for {@link RetainedMemory}, which only exact counts can tell from
 * noise. A batch that is partly filled gains objects too, so a third run must show that the gain is gradual.
 *
 * @param smaller has its live memory
 * @param larger has its live memory
 */
public record RareLeaks(Run smaller, Run larger) {
    private static final int FEWEST_MESSAGES = 100;

    /** The JDK itself adds a few entries to its collections now and then. */
    private static final int FEWEST_OF_JDK = 8;

    /** The third run has this fraction of the messages in which the two differ. */
    private static final int THIRD_RUN_DIVISOR = 8;

    private static final String CLASS = Class.class.getName();

    public boolean areSuspected() {
        return !suspects().isEmpty();
    }

    /** The number of messages for the third run. It is no round number, as sizes of batches are. */
    public long between() {
        return smaller.n() + (larger.n() - smaller.n()) / THIRD_RUN_DIVISOR + 2;
    }

    /** The retained memory, with its {@link Items}, of the types that a run of {@link #between} confirms. */
    public Counts confirmedBy(Run third) {
        if (third.live().isEmpty()) {
            return Counts.ZERO;
        }
        LiveTypes before = typesOf(smaller);
        LiveTypes early = typesOf(third);
        SortedMap<String, Long> values = new TreeMap<>();
        suspects().forEach((type, growth) -> {
            long gained = early.of(type).objects() - before.of(type).objects();
            if (gained >= 0 && gained <= (growth.objects() + 1) / 2) {
                Map.of(LiveMemory.OBJECTS, growth.objects(), LiveMemory.BYTES, growth.bytes())
                        .forEach((label, value) -> {
                            values.merge(label, value, Long::sum);
                            values.put(Items.key(label, type), value);
                        });
            }
        });
        return new Counts(0, 0, 0, values);
    }

    private Map<String, Growth> suspects() {
        long messages = larger.n() - smaller.n();
        LiveTypes before = typesOf(smaller);
        LiveTypes after = typesOf(larger);
        boolean loadsClasses = after.of(CLASS).objects() > before.of(CLASS).objects();
        Map<String, Growth> suspects = new TreeMap<>();
        for (String type :
                messages < FEWEST_MESSAGES ? Set.<String>of() : after.sizes().keySet()) {
            Growth growth = after.growthSince(before, type, messages);
            boolean ofProgram = !growth.common()
                    || (type.startsWith("java.util.") && !loadsClasses && growth.objects() >= FEWEST_OF_JDK);
            // a leak has begun in the warm-up, unlike what the first message of a rare kind sets up
            boolean recurs = growth.objects() > 0 && before.of(type).objects() > 0;
            if (ofProgram && recurs && !growth.addsObjects() && !LiveTypes.hasVariableSize(type)) {
                suspects.put(type, growth);
            }
        }
        // the JVM interns strings whenever it compiles a method
        suspects.remove(LiveMemory.INTERNED);
        return suspects;
    }

    private static LiveTypes typesOf(Run run) {
        return LiveTypes.of(run.live().orElseThrow());
    }
}
