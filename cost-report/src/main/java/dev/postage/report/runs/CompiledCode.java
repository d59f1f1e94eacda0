package dev.postage.report.runs;

import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * What the optimising compiler has made of a program's messages.
 *
 * @param bytes what they still allocate, as a total over the messages of the steady cost
 * @param refusals the calls of own methods, or in them, that it did not inline; sorted
 * @param survivors what each own line still allocates, the largest first; empty if that is unknown
 * @param unoptimisedBytes what the same late messages allocate without that compiler; only measured for a waiver
 * @param stored what a baseline keeps besides the bytes
 */
public record CompiledCode(
        long bytes,
        List<Refusal> refusals,
        Optional<List<Survivor>> survivors,
        OptionalLong unoptimisedBytes,
        Stored stored) {
    /** Why a call was not inlined. The JSON has the names of these constants. */
    public enum Reason {
        /** The callee is too long. */
        TOO_LONG,
        /** The call has more than two types of receiver. */
        MEGAMORPHIC,
        /** It goes through a method handle or {@code VarHandle} that is no constant. */
        NOT_CONSTANT
    }

    /**
     * A call that was not inlined. Methods are named like {@code com.acme.Frames#varint}.
     *
     * @param method the own method: the callee if that is too long, and otherwise the caller
     * @param callee what that caller calls; empty if the method is the callee
     */
    public record Refusal(Reason reason, String method, String callee) implements Comparable<Refusal> {
        public static Refusal tooLong(MethodKey callee) {
            return new Refusal(Reason.TOO_LONG, nameOf(callee), "");
        }

        /** A method's name in a refusal, which stays the same if a lambda gets another number. */
        public static String nameOf(MethodKey method) {
            return SourceNames.stable(method).qualifiedName();
        }

        /** Its name in a baseline, which has no space. */
        public String key() {
            return (reason + ":" + method + (callee.isEmpty() ? "" : ":" + callee)).replace(' ', '_');
        }

        @Override
        public int compareTo(Refusal other) {
            return key().compareTo(other.key());
        }
    }

    /**
     * Objects that are really allocated, by an own line or by the library code that it calls.
     *
     * @param line from 1; 0 if the class has no line numbers
     * @param bytes a total over the messages of the steady cost
     */
    public record Survivor(String className, String method, int line, String type, long bytes) {
        /** Stands for its method and type in a baseline. Lines move, so it ignores them. */
        public String key() {
            int hash = SourceNames.stable(className + "#" + method + " " + type).hashCode();
            return HexFormat.of().toHexDigits(hash);
        }
    }

    /**
     * What it takes to tell later how the compiled code has changed.
     *
     * @param digest of the code that messages ran, and of their counts
     * @param refusals the keys of the refusals, and of those that all own methods which are too long could have got
     * @param survivors the bytes by the key of a survivor; empty if they are unknown
     */
    public record Stored(String digest, SortedSet<String> refusals, Optional<SortedMap<String, Long>> survivors) {
        private static final String DIGEST = Fingerprint.PROGRAM + "compiled";
        private static final String REFUSALS = DIGEST + ".refusals";
        private static final String SURVIVORS = DIGEST + ".survivors";

        /** The names of its entries among a baseline's conditions. */
        public static final Set<String> ENTRIES = Set.of(DIGEST, REFUSALS, SURVIVORS);

        /** What a baseline with these conditions has stored; empty if its compiled code was not measured. */
        public static Optional<Stored> in(Fingerprint conditions) {
            SortedSet<String> refusals =
                    new TreeSet<>(words(conditions.find(REFUSALS).orElse("")));
            Optional<SortedMap<String, Long>> survivors =
                    conditions.find(SURVIVORS).map(Stored::amounts);
            return conditions.find(DIGEST).map(digest -> new Stored(digest, refusals, survivors));
        }

        private static List<String> words(String text) {
            return text.isEmpty() ? List.of() : List.of(text.split(" ", -1));
        }

        private static SortedMap<String, Long> amounts(String text) {
            SortedMap<String, Long> amounts = new TreeMap<>();
            for (String word : words(text)) {
                if (word.matches("\\w+:\\d{1,18}")) {
                    int colon = word.indexOf(':');
                    amounts.put(word.substring(0, colon), Long.valueOf(word.substring(colon + 1)));
                }
            }
            return amounts;
        }

        /** The conditions of a baseline that stores this too. */
        public Fingerprint addedTo(Fingerprint conditions) {
            Map<String, String> entries = new TreeMap<>(Map.of(DIGEST, digest, REFUSALS, String.join(" ", refusals)));
            survivors.ifPresent(all -> entries.put(
                    SURVIVORS,
                    all.entrySet().stream()
                            .map(each -> each.getKey() + ":" + each.getValue())
                            .collect(Collectors.joining(" "))));
            return conditions.with(entries);
        }
    }

    /**
     * The result of a measurement.
     *
     * @param longMethods the own methods that ran and are too long to be inlined
     */
    public static CompiledCode of(
            long bytes,
            Set<Refusal> refusals,
            Optional<List<Survivor>> survivors,
            String digest,
            Set<MethodKey> longMethods) {
        SortedSet<String> keys = new TreeSet<>();
        refusals.forEach(refusal -> keys.add(refusal.key()));
        longMethods.forEach(method -> keys.add(Refusal.tooLong(method).key()));
        Stored stored = new Stored(digest, keys, survivors.map(CompiledCode::byKey));
        return new CompiledCode(bytes, refusals.stream().sorted().toList(), survivors, OptionalLong.empty(), stored);
    }

    private static SortedMap<String, Long> byKey(List<Survivor> survivors) {
        SortedMap<String, Long> bytes = new TreeMap<>();
        survivors.forEach(survivor -> bytes.merge(survivor.key(), survivor.bytes(), Long::sum));
        return bytes;
    }

    /** The result of a baseline, which still holds because the code is the same. */
    public static CompiledCode unchanged(long bytes, Stored stored) {
        return new CompiledCode(bytes, List.of(), Optional.empty(), OptionalLong.empty(), stored);
    }

    public CompiledCode withUnoptimisedBytes(long total) {
        return new CompiledCode(bytes, refusals, survivors, OptionalLong.of(total), stored);
    }
}
