package dev.postage.report.runs;

import dev.postage.agent.counts.MessageLog;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The messages of the later half of a run, one by one. Each is known by its index, from 0.
 *
 * @param lowest the least that any JVM counted for each
 * @param highest the most
 * @param stable the lowest values, or {@link MessageCounts#UNSTABLE} where the JVMs are far apart
 * @param warmUp how many messages came before them
 * @param names what people call the messages of a replayed file, such as {@code line 7 of orders.txt}; empty for any
 *     other program
 * @param kinds the kind of each; empty if they have none
 * @param loop the agent's number for the guessed loop whose iterations they are; -1 if the handler was named
 * @param place where that loop is, as in {@link MessageLog}
 */
public record SteadyMessages(
        MessageCounts lowest,
        MessageCounts highest,
        MessageCounts stable,
        long warmUp,
        List<String> names,
        List<String> kinds,
        int loop,
        String place) {
    /** The kind of the messages that have none, and of those beyond the most frequent kinds. */
    public static final String OTHER = "other";

    private static final int MAX_KINDS = 50;

    private static final Pattern THOUSANDS = Pattern.compile("\\B(?=(?:\\d{3})+$)");

    /** A value is stable if the JVMs differ by at most this fraction of it. */
    private static final int STABLE_DIVISOR = 20;

    /**
     * Some of the messages, as the agent needs them.
     *
     * @param numbers their positions in the whole run, from 1
     * @param loop as in {@link SteadyMessages}
     */
    public record Selection(List<Long> numbers, int loop) {
        /** Leaves the choice to the agent. */
        public static final Selection NONE = new Selection(List.of(), -1);
    }

    /** The messages of one JVM. Their kinds are the classes of the handler's argument, if there are several. */
    public static SteadyMessages of(MessageLog log, long warmUp) {
        MessageCounts counts = new MessageCounts(log.kinds().size(), log.columns());
        List<String> classes = log.kinds().stream()
                .map(name -> GeneratedClassNames.normalised(name).replaceFirst("^.*[.$](?=\\p{L})", ""))
                .toList();
        boolean several = classes.stream().distinct().count() > 1;
        return new SteadyMessages(
                counts,
                counts,
                counts,
                warmUp,
                List.of(),
                several ? mostFrequent(classes) : List.of(),
                log.loop(),
                log.place());
    }

    /**
     * The same messages as whole passes over a file.
     *
     * @param kindsInFile one for each name; empty to keep the kinds
     */
    public SteadyMessages replaying(List<String> namesInFile, List<String> kindsInFile) {
        List<String> each = new ArrayList<>();
        for (int i = 0; i < size() && !kindsInFile.isEmpty(); i++) {
            each.add(kindsInFile.get((int) ((warmUp + i) % kindsInFile.size())));
        }
        return new SteadyMessages(
                lowest, highest, stable, warmUp, namesInFile, each.isEmpty() ? kinds : mostFrequent(each), loop, place);
    }

    private static List<String> mostFrequent(List<String> kinds) {
        Map<String, Long> frequencies = new TreeMap<>();
        kinds.forEach(kind -> frequencies.merge(kind, 1L, Long::sum));
        frequencies.remove("");
        Set<String> kept = frequencies.keySet().stream()
                .sorted(Comparator.comparingLong(kind -> -frequencies.get(kind)))
                .limit(MAX_KINDS)
                .collect(Collectors.toSet());
        return kinds.stream().map(kind -> kept.contains(kind) ? kind : OTHER).toList();
    }

    /** These messages with what another JVM has counted for them. */
    public SteadyMessages with(SteadyMessages other) {
        MessageCounts least = lowest.combine(other.lowest, Math::min);
        MessageCounts most = highest.combine(other.highest, Math::max);
        MessageCounts agreed =
                least.combine(most, (low, high) -> high - low <= low / STABLE_DIVISOR ? low : MessageCounts.UNSTABLE);
        return new SteadyMessages(least, most, agreed, warmUp, names, kinds, loop, place);
    }

    public int size() {
        return lowest.size();
    }

    /** What people call a message. It never shows the message's content. */
    public String name(int message) {
        return names.isEmpty()
                ? "message "
                        + THOUSANDS.matcher(Long.toString(warmUp + message + 1)).replaceAll(",")
                : names.get((int) ((warmUp + message) % names.size()));
    }

    /** The kind of a message, if messages have kinds. */
    public Optional<String> kind(int message) {
        return kinds.isEmpty() ? Optional.empty() : Optional.of(kinds.get(message));
    }

    /** The indexes of the messages of a kind, or of all if none is given. */
    public List<Integer> ofKind(Optional<String> kind) {
        return IntStream.range(0, size())
                .filter(message -> kind.isEmpty() || kind.equals(kind(message)))
                .boxed()
                .toList();
    }

    public Selection select(List<Integer> messages) {
        return new Selection(
                messages.stream().map(message -> warmUp + message + 1).toList(), loop);
    }
}
