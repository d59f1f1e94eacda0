package dev.postage.agent.probe.io;

import dev.postage.agent.instrument.metric.MetricEmitter.Call;
import java.util.HashMap;
import java.util.Map;

/** The effects of some methods, by name. Names leave out the {@code 0} that native methods gain when they get a wrapper. */
final class NativeTable {
    private final Map<String, Effect> effects = new HashMap<>();

    /** What a native method that is not listed must be assumed to use. */
    private final Endpoint unlisted;

    /** A table that leaves out the methods that count towards no metric. */
    NativeTable() {
        this(Endpoint.MEMORY);
    }

    /** A table of all native methods of a class that serves one kind of endpoint. If a later JDK adds one, that is reported. */
    NativeTable(Endpoint served) {
        this.unlisted = served;
    }

    NativeTable copy() {
        NativeTable copy = new NativeTable(unlisted);
        copy.effects.putAll(effects);
        return copy;
    }

    /** @param names separated by spaces */
    NativeTable with(Effect effect, String names) {
        // hashing a literal would cache the hash code in it, and so spare the program that work
        String copy = names.concat(" ");
        for (int start = 0; start < copy.length(); ) {
            int end = copy.indexOf(' ', start);
            effects.put(copy.substring(start, end), effect);
            start = end + 1;
        }
        return this;
    }

    /** The effect of calling a listed method; otherwise {@link Effect#NONE}. */
    Effect effectOf(Call call) {
        return effects.getOrDefault(key(call), Effect.NONE);
    }

    /** The effect of calling a native method of the table's own class. */
    Effect effectOfOwn(Call call) {
        if (unlisted == Endpoint.MEMORY || effects.containsKey(key(call))) {
            return effectOf(call);
        }
        return new Bypass(unlisted, "this JDK's " + call.owner().replace('/', '.') + "." + call.name());
    }

    private static String key(Call call) {
        String name = call.name();
        return name.endsWith("0") ? name.substring(0, name.length() - 1) : name;
    }
}
