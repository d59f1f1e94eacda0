package dev.postage.report.cost.lines;

import dev.postage.report.cost.lines.LineMatcher.Match;
import dev.postage.report.runs.Counts;
import dev.postage.report.runs.LineCost;
import dev.postage.report.runs.MethodKey;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the lines that made a cost grow. A line is blamed for its own growth, unless it is unchanged and merely runs more often.
 * Its growth then goes to the line that makes it do so: a changed line in its method, such as the head of a loop, or a caller.
 * Likewise, a new step of a lazy pipeline is blamed in place of the unchanged line that runs the pipeline.
 */
public final class LineGrowth {
    private static final String REPEATS = "makes other lines run more often";

    private final Predicate<LineCost> accepted;
    private final Map<MethodKey, List<Match>> byMethod;
    private final Map<MethodKey, List<Match>> callers = new HashMap<>();

    /** A line that is blamed for growth, with its description if that growth is another line's. */
    private record Cause(Match line, String description) {}

    /** A line's growth and its cause. */
    private record Share(Match line, LineCost growth, Cause cause) {}

    private LineGrowth(List<Match> lines, Predicate<LineCost> accepted) {
        this.accepted = accepted;
        byMethod = lines.stream().collect(Collectors.groupingBy(Match::method));
        for (Match line : lines) {
            line.now()
                    .callees()
                    .keySet()
                    .forEach(callee -> callers.computeIfAbsent(callee, _ -> new ArrayList<>())
                            .add(line));
        }
    }

    /**
     * The lines whose growth has a positive weight, the heaviest first.
     *
     * @param before the lines of the baseline, over as many messages
     * @param now in the order of their files
     * @param weight how much a difference of counts matters; it must be additive
     */
    public static List<LineCost> between(
            List<RecordedLine> before, List<MeasuredLine> now, ToDoubleFunction<Counts> weight) {
        return between(before, now, weight, _ -> false);
    }

    /** The same, but a line whose growth is known and accepted is the last choice among several callers. */
    public static List<LineCost> between(
            List<RecordedLine> before,
            List<MeasuredLine> now,
            ToDoubleFunction<Counts> weight,
            Predicate<LineCost> accepted) {
        List<Match> lines = LineMatcher.match(now, before);
        LineGrowth causes = new LineGrowth(lines, accepted);
        Map<LineCost, List<Share>> byCause = new LinkedHashMap<>();
        for (Match line : lines) {
            LineCost growth = line.growth(weight);
            if (weight.applyAsDouble(growth.counts()) > 0) {
                Cause cause = causes.newStepBefore(line, weight)
                        .orElseGet(() -> causes.causeOf(line, growth.counts().instructions()));
                byCause.computeIfAbsent(cause.line.now().place(), _ -> new ArrayList<>())
                        .add(new Share(line, growth, cause));
            }
        }
        return byCause.values().stream()
                .map(shares -> sum(shares, weight))
                .sorted(Comparator.comparingDouble(line -> -weight.applyAsDouble(line.counts())))
                .toList();
    }

    /** The growth of the new or edited lines that call or allocate something that they did not before, the largest first. */
    public static List<LineCost> withNewActions(List<RecordedLine> before, List<MeasuredLine> now) {
        return LineMatcher.match(now, before).stream()
                .filter(line -> line.changed() && line.newActions().findAny().isPresent())
                .map(line -> line.growth(Counts::instructions))
                .sorted(Comparator.comparingLong(line -> -line.counts().instructions()))
                .toList();
    }

    /** How much each line itself has grown, in the order of {@code now}. */
    public static List<Counts> ofEach(List<RecordedLine> before, List<MeasuredLine> now) {
        return LineMatcher.match(now, before).stream()
                .map(line -> line.growth(Counts::instructions).counts())
                .toList();
    }

    private static LineCost sum(List<Share> shares, ToDoubleFunction<Counts> weight) {
        Share most = Collections.max(
                shares, Comparator.comparingDouble(share -> weight.applyAsDouble(share.growth.counts())));
        Counts sum = shares.stream().map(share -> share.growth.counts()).reduce(Counts.ZERO, Counts::plus);
        LineCost place = most.cause.line.now().place();
        return most.cause.line.equals(most.line)
                ? place.with(most.growth.description(), sum)
                : place.with(most.cause.description, sum, Optional.of(most.growth));
    }

    /**
     * A new call of a class, above an unchanged line whose call of that class has grown. The work of {@code Stream.sorted}, for
     * example, is done in {@code Stream.collect}.
     */
    private Optional<Cause> newStepBefore(Match grown, ToDoubleFunction<Counts> weight) {
        if (grown.changed() || grown.runsMoreOften()) {
            return Optional.empty();
        }
        List<String> costlier = grown.past().actions().keySet().stream()
                .filter(action -> weight.applyAsDouble(grown.growthOf(action)) > 0)
                .toList();
        return editsAbove(grown)
                .flatMap(edit -> edit.newActions()
                        .filter(step -> costlier.stream().anyMatch(action -> Actions.callSameClass(step, action)))
                        .map(step -> new Cause(edit, Actions.describe(step))))
                .findFirst();
    }

    /** Walks up the callers for as long as each of them merely runs more often. */
    private Cause causeOf(Match grown, long instructions) {
        Cause cause = new Cause(grown, "");
        Set<MethodKey> visited = new HashSet<>();
        while (cause.line.runsMoreOften() && !isEdited(cause.line) && visited.add(cause.line.method())) {
            boolean calledMoreOften = isCalledMoreOften(cause.line.method());
            Optional<Cause> caller = callerOf(cause.line.method(), instructions).filter(_ -> calledMoreOften);
            if (caller.isEmpty()) {
                return editsAbove(cause.line)
                        .findFirst()
                        .map(edit -> new Cause(edit, REPEATS))
                        // if a library calls the method more often, no line explains that better than the one that grew
                        .orElse(calledMoreOften ? new Cause(grown, "") : cause);
            }
            cause = caller.get();
        }
        return isEdited(cause.line) ? cause : new Cause(grown, "");
    }

    /**
     * Whether a line was edited, in a method that also ran before. All lines of a method that did not run before are
     * unknown, whether or not someone has changed them.
     */
    private boolean isEdited(Match line) {
        return line.changed()
                && byMethod.get(line.method()).stream()
                        .anyMatch(other -> other.before().isPresent());
    }

    /**
     * Whether a method is called more often, judging by its first unchanged line, because later ones may be in branches
     * that the further calls do not take.
     */
    private boolean isCalledMoreOften(MethodKey method) {
        return byMethod.get(method).stream()
                .filter(line -> !line.changed())
                .findFirst()
                .map(Match::runsMoreOften)
                .orElse(true);
    }

    /** In the same method, the nearest first. */
    private Stream<Match> editsAbove(Match line) {
        LineCost place = line.now().place();
        return byMethod.get(line.method()).stream()
                .filter(other -> isEdited(other) && other.now().place().line() < place.line())
                .sorted(Comparator.comparingInt(other -> -other.now().place().line()));
    }

    /** The caller that is most likely to have added this many instructions to a method. */
    private Optional<Cause> callerOf(MethodKey method, long instructions) {
        ToLongFunction<Match> cost =
                caller -> caller.now().callees().get(method).instructions();
        return callers.getOrDefault(method, List.of()).stream()
                .filter(caller -> caller.changed() || caller.runsMoreOften())
                .max(Comparator.comparing(
                                (Match caller) -> !accepted.test(caller.now().place()))
                        .thenComparing(caller -> 2 * cost.applyAsLong(caller) >= instructions)
                        .thenComparing(Match::changed)
                        .thenComparingLong(cost))
                .map(caller -> new Cause(
                        caller,
                        Actions.describe(caller.now().callees().get(method).action())));
    }
}
