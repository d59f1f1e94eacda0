package dev.postage.report.cost.waste;

import dev.postage.report.runs.Counts;
import dev.postage.report.runs.Glob;
import dev.postage.report.runs.LineCost;
import java.util.stream.Stream;

/**
 * Work that a message could do without. It is advice, and never affects a verdict.
 *
 * <p>Tests may pass after a change that breaks other data, so a remedy states what the user must check. Savings do not
 * overlap unless the advice says so. Batching has no figure, because its gain depends on the server.
 *
 * @param rule the {@linkplain WasteRule#id() rule} that found it
 * @param line the line to change. Its description says what is wasteful, and its counts are those of the wasteful work
 *     in all messages. For a loop, it also names the line that makes the calls
 * @param remedy what to do, as a sentence
 * @param needsEqualMessages whether it may only hold because the measured messages are all the same
 */
public record Waste(String rule, LineCost line, String remedy, boolean needsEqualMessages) {

    /** Waste that other messages would have too. */
    public Waste(String rule, LineCost line, String remedy) {
        this(rule, line, remedy, false);
    }

    /** The line that pays for the work. */
    public LineCost payer() {
        return line.mostlyAt().orElse(line);
    }

    /** The same finding with another cost. */
    public Waste with(Counts cost) {
        return new Waste(rule, line.with(line.description(), cost, line.mostlyAt()), remedy, needsEqualMessages);
    }

    /** The same finding with a further sentence after its remedy. */
    public Waste noting(String sentence) {
        return new Waste(rule, line, remedy + " " + sentence, needsEqualMessages);
    }

    /** Whether its counts are what the remedy saves. Batching saves round trips, but not the work for each item. */
    public boolean hasKnownSaving() {
        return !rule.equals(WasteRule.CALL_IN_LOOP.id()) && !line.counts().equals(Counts.ZERO);
    }

    /**
     * Whether the remedy may save more, because a new object may also have to fill caches that Postage does not know.
     */
    public boolean savesAtLeast() {
        return rule.equals(WasteRule.REBUILT_OBJECT.id());
    }

    /** What is wasteful, as a sentence without its full stop. */
    public String problem() {
        String text = line.description();
        return text.isEmpty() ? text : Character.toUpperCase(text.charAt(0)) + text.substring(1);
    }

    /** Whether a pattern such as {@code Orders.java:32}, {@code Orders#find} or {@code shop.legacy.*} covers it. */
    public boolean isAt(Glob place) {
        return Stream.of(line, payer())
                .flatMap(each -> Stream.of(
                        each.file() + ":" + each.line(),
                        each.position(),
                        each.className() + "#" + each.method(),
                        each.className().replaceFirst(".*\\.", "") + "#" + each.method()))
                .anyMatch(place::matches);
    }
}
