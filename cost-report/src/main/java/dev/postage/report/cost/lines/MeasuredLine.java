package dev.postage.report.cost.lines;

import dev.postage.report.runs.Counts;
import dev.postage.report.runs.LineCost;
import dev.postage.report.runs.MethodKey;
import java.util.Comparator;
import java.util.Map;
import java.util.function.ToDoubleFunction;

/**
 * A source line of the program's own code that messages execute.
 *
 * @param place where the line is; its counts are those of the line's own instructions, with their estimated time
 * @param method identifies its method within this run, overloads and lambdas included
 * @param recorded what a baseline keeps of it
 * @param callees the own methods that it calls, directly or through libraries, by the same key
 */
public record MeasuredLine(LineCost place, MethodKey method, RecordedLine recorded, Map<MethodKey, Call> callees) {
    /**
     * The calls of one own method.
     *
     * @param action through which the line reaches it
     * @param instructions of the method and everything that it calls
     */
    public record Call(String action, long instructions) {}

    public MeasuredLine {
        callees = Map.copyOf(callees);
    }

    /** The whole cost of the line, described by the part that weighs most. */
    public LineCost cost(ToDoubleFunction<Counts> weight) {
        return since(recorded.withoutCost(), weight);
    }

    /** The whole cost of the line, described by one of its actions; the empty one stands for its own instructions. */
    public LineCost costAs(String action) {
        return place.with(Actions.describe(action), cost(Counts::instructions).counts());
    }

    /** How much more the line costs than an earlier one, described by the part whose growth weighs most. */
    LineCost since(RecordedLine before, ToDoubleFunction<Counts> weight) {
        Counts own = ownGrowth(before);
        ToDoubleFunction<String> growth =
                action -> weight.applyAsDouble(recorded.action(action).minus(before.action(action)));
        // an action wins a tie, as when a new allocation and its own instructions each explain one broken limit
        String heaviest = recorded.actions().keySet().stream()
                .filter(action -> growth.applyAsDouble(action) > 0)
                .filter(action -> growth.applyAsDouble(action) >= weight.applyAsDouble(own))
                .max(Comparator.comparingDouble(growth))
                .orElse(Actions.NONE);
        Counts actions = recorded.total().minus(before.total()).minus(new Counts(own.instructions(), 0, 0));
        return place.with(Actions.describe(heaviest), own.plus(actions));
    }

    /**
     * The growth of this line's own instructions. A baseline has no time for a line's own instructions, so each is
     * taken to have cost what it does now.
     */
    private Counts ownGrowth(RecordedLine before) {
        long now = recorded.instructions();
        long more = now - before.instructions();
        return place.counts().map(value -> value == now ? more : Math.round((double) value * more / now));
    }
}
