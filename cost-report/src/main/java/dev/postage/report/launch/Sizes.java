package dev.postage.report.launch;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.Pattern;

/**
 * The sizes of a message at which a scenario is measured, in a unit of the user's choice.
 *
 * @param values ascending; empty for a scenario without sizes
 * @param predicted the size at which the cost is to be predicted
 */
public record Sizes(List<Long> values, OptionalLong predicted) {
    /** The value for a scenario that has no <code>{size}</code>. */
    public static final Sizes NONE = new Sizes(List.of(), OptionalLong.empty());

    /** The default N. Large messages take long to count, and warm a program up quickly. */
    public static final long MESSAGES = Load.MESSAGES;

    /** After a dollar sign, it is a variable of the shell or the program. */
    static final Pattern PLACEHOLDER = Pattern.compile("(?<!\\$)" + Pattern.quote(ScenarioPlan.SIZE));

    /** Any three points lie on a parabola, so it takes a fourth to check one. */
    private static final int MIN_COUNT = 4;

    /** Programs tend to read a size as an {@code int}. */
    private static final long MAX_SIZE = 999_999_999;

    public Sizes {
        values = values.stream().sorted().toList();
    }

    /**
     * Checks the sizes that a user has given, in any order.
     *
     * @throws IllegalArgumentException if there are too few, or one is repeated or out of range; the message is for the user
     */
    public static Sizes of(List<Long> values) {
        for (long value : values) {
            parse(Long.toString(value));
            if (values.indexOf(value) != values.lastIndexOf(value)) {
                throw new IllegalArgumentException("the size " + value + " is listed more than once");
            }
        }
        if (values.size() < MIN_COUNT) {
            throw new IllegalArgumentException("it takes at least " + MIN_COUNT
                    + " sizes to tell how a cost grows. Let each be twice the last, as in 10,20,40,80");
        }
        return new Sizes(values, OptionalLong.empty());
    }

    /**
     * Reads one size.
     *
     * @throws IllegalArgumentException unless it is a positive number of up to nine digits; the message is for the user
     */
    public static long parse(String text) {
        long size = text.strip().matches("[0-9]{1,10}") ? Long.parseLong(text.strip()) : 0;
        if (size < 1 || size > MAX_SIZE) {
            throw new IllegalArgumentException(
                    "'" + text + "' is not a size. Give a whole number from 1 to " + MAX_SIZE);
        }
        return size;
    }

    /**
     * Checks that a scenario has a place for these sizes. Without any, <code>{size}</code> is ordinary text, as in a URL template.
     *
     * @throws IllegalArgumentException otherwise; the message is for the user
     */
    public void requireUsedBy(ScenarioPlan plan) {
        if (isEmpty()) {
            return;
        }
        Optional<Load> load = plan.load();
        if (load.isPresent()
                && (plan.program().takesSize() || load.get().ready().contains(ScenarioPlan.SIZE))) {
            throw new IllegalArgumentException(
                    "a service starts once for all sizes, so {size} only works in the load command");
        }
        if (!hasPlaceIn(plan) && load.filter(Load::isInVariable).isEmpty()) {
            throw new IllegalArgumentException("there are sizes, but "
                    + (plan.isService() ? "the load command contains" : "the program's arguments contain")
                    + " no {size}: put it where the size of a message belongs");
        }
    }

    /** A warning if the user may have forgotten a scenario's sizes. */
    public static Optional<String> warningFor(ScenarioPlan plan) {
        return plan.sizes().isEmpty() && !plan.isTest() && hasPlaceIn(plan)
                ? Optional.of(plan.name()
                        + ": {size} is passed on unchanged. To fill it in, add --sizes, or 'sizes' in postage.yaml")
                : Optional.empty();
    }

    private static boolean hasPlaceIn(ScenarioPlan plan) {
        return plan.load().map(Load::takesSize).orElseGet(plan.program()::takesSize);
    }

    /** The same sizes, with a prediction at another. */
    public Sizes predicting(long size) {
        return new Sizes(values, OptionalLong.of(size));
    }

    /** Whether there are none. */
    public boolean isEmpty() {
        return values.isEmpty();
    }

    /** Whether there are several, which show how the cost grows. */
    public boolean areSeveral() {
        return values.size() > 1;
    }

    /** All but the largest. */
    public List<Long> smaller() {
        return values.subList(0, Math.max(0, values.size() - 1));
    }

    /** The size at which limits apply. There must be one. */
    public long largest() {
        return values.getLast();
    }
}
