package dev.postage.report.runs;

import dev.postage.report.runs.Observations.DateRead;
import java.util.List;
import java.util.Optional;

/**
 * What a program was seen to do. Unlike its conditions, this may differ between the runs of one measurement: a short
 * run may never reach the code in question.
 *
 * @param date empty in older files, and if the program had the machine's clock and did not read it
 * @param randomClasses the classes that drew random numbers from fixed seeds, if others may store the program's output
 * @param storedMetric the label of a metric which shows that the runs found what earlier ones had stored
 * @param socketOptions the kinds of connection that the messages used, such as {@code outgoing TCP with TCP_NODELAY}
 * @param followedTasks whether the {@code inside} methods handed a task to another thread
 * @param consumers present if a service's background or total holds the work of messages that have no row of their own;
 *     lists the methods to suggest as delivery points
 * @param workload what it was given to do
 */
public record Observations(
        Optional<DateRead> date,
        List<String> randomClasses,
        Optional<String> storedMetric,
        List<String> socketOptions,
        boolean followedTasks,
        Optional<List<String>> consumers,
        Workload workload) {
    /** The date at which a program with the fixed date starts, as people read it. */
    public static final String FIXED_DATE = "2026-10-20 10:10:10 UTC";

    /** The date that a program read. */
    public sealed interface DateRead {
        /** The program never asked for the date. */
        record Unread() implements DateRead {}

        /** The program read {@link Observations#FIXED_DATE}. */
        record Fixed() implements DateRead {}

        /**
         * The program read the machine's date.
         *
         * @param reason why it did not get the fixed one, such as {@code because it uses a broker}
         */
        record Real(Optional<String> reason) implements DateRead {}
    }

    /** Whether the program is known to have read this kind of date. */
    public boolean read(Class<? extends DateRead> kind) {
        return date.filter(kind::isInstance).isPresent();
    }

    public Observations withDateAndRandom(Optional<DateRead> read, List<String> classes) {
        return new Observations(read, classes, storedMetric, socketOptions, followedTasks, consumers, workload);
    }

    public Observations withStoredMetric(String label) {
        return new Observations(
                date, randomClasses, Optional.of(label), socketOptions, followedTasks, consumers, workload);
    }

    Observations withSocketOptions(List<String> kinds) {
        return new Observations(date, randomClasses, storedMetric, kinds, followedTasks, consumers, workload);
    }

    Observations withConsumers(Optional<List<String>> methods) {
        return new Observations(date, randomClasses, storedMetric, socketOptions, followedTasks, methods, workload);
    }

    public Observations withWorkload(Workload given) {
        return new Observations(date, randomClasses, storedMetric, socketOptions, followedTasks, consumers, given);
    }
}
