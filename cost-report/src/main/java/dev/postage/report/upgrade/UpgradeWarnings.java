package dev.postage.report.upgrade;

import dev.postage.report.cost.Cost;
import dev.postage.report.cost.Metric;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What may make a program do other work with another release, or hide why it is slower. */
final class UpgradeWarnings {
    private static final int LONGEST = 200;

    private final MeasuredRelease before;
    private final MeasuredRelease after;

    UpgradeWarnings(MeasuredRelease before, MeasuredRelease after) {
        this.before = before;
        this.after = after;
    }

    /** Sentences, none where there is nothing to say. */
    List<String> sentences() {
        List<String> all = new ArrayList<>();
        List<String> more = without(after.printed(), before.printed());
        List<String> less = without(before.printed(), after.printed());
        if (!more.isEmpty() || !less.isEmpty()) {
            all.add("The program does not print the same with both, so that it may do other work: "
                    + Stream.of(quoted(less, before), quoted(more, after))
                            .filter(text -> !text.isEmpty())
                            .collect(Collectors.joining(", "))
                    + ".");
        }
        thrown(after, before).ifSome(all);
        thrown(before, after).ifSome(all);
        if (!grew(before.cost(), after.cost())) {
            all.add(
                    "No count has grown. If the new release is slower anyway, its threads probably wait or contend, which"
                            + " only a sampling profiler shows.");
        }
        return all;
    }

    private static List<String> without(List<String> some, List<String> others) {
        List<String> left = new ArrayList<>(some);
        left.removeAll(others);
        return left;
    }

    private static String quoted(List<String> lines, MeasuredRelease release) {
        if (lines.isEmpty()) {
            return "";
        }
        String line = lines.get(0).strip();
        return "'" + (line.length() <= LONGEST ? line : line.substring(0, LONGEST) + "...") + "' with "
                + release.version();
    }

    /** Exceptions that only one of them makes for each message. */
    private static Thrown thrown(MeasuredRelease one, MeasuredRelease other) {
        Set<String> types = exceptions(one);
        types.removeAll(exceptions(other));
        return new Thrown(one.version(), types);
    }

    private record Thrown(String version, Set<String> types) {
        void ifSome(List<String> sentences) {
            if (!types.isEmpty()) {
                sentences.add("Made for messages with " + version + " alone, so that it may do other work: "
                        + String.join(", ", types) + ".");
            }
        }
    }

    private static Set<String> exceptions(MeasuredRelease release) {
        return release.cost().types().keySet().stream()
                .filter(type -> type.endsWith("Exception") || type.endsWith("Error"))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private static boolean grew(Cost before, Cost after) {
        return Stream.of(Metric.values())
                .anyMatch(metric ->
                        after.steady(metric).minus(before.steady(metric)).difference() > 0);
    }
}
