package dev.postage.report.measure.runner;

import dev.postage.report.cost.MetricType;
import dev.postage.report.launch.ClockHint;
import dev.postage.report.runs.Observations;
import dev.postage.report.runs.Observations.DateRead;
import dev.postage.report.runs.Run;
import java.util.List;
import java.util.Optional;

/**
 * What one run shows about the date and the random numbers that its program had.
 *
 * @param date as in {@link Observations}
 * @param randomClasses the classes that drew the same random numbers as in every other run
 * @param reachedOut whether the program wrote a file or reached another process
 */
public record RunObservations(Optional<DateRead> date, List<String> randomClasses, boolean reachedOut) {

    /** The JDK's own switch, which the agent extends to all generators. */
    public static final String FRESH_SEEDS = "-Djava.util.secureRandomSeed=true";

    public Run addTo(Run run) {
        // a program that finds all its IDs stored only looks for their files
        boolean looksForFiles = run.measured().total().extra(MetricType.FILE_OPERATIONS.key()) >= run.n();
        List<String> mayCollide = reachedOut || looksForFiles ? randomClasses : List.of();
        return run.with(run.metadata().observing(seen -> seen.withDateAndRandom(date, mayCollide)));
    }

    /**
     * What the fixed date or the fixed seeds may have to do with a failure, to be appended to its message; may be empty.
     *
     * @param lastLines the end of what the program printed
     * @param inTest whether the program is a test with {@code @MessageCost}
     */
    public String hints(List<String> lastLines, boolean inTest) {
        return date.filter(DateRead.Fixed.class::isInstance)
                        .flatMap(_ -> ClockHint.of(lastLines, inTest))
                        .orElse("")
                + seedHint();
    }

    private String seedHint() {
        if (randomClasses.isEmpty() || !reachedOut) {
            return "";
        }
        return "; it draws the same random numbers in every run, in " + randomClasses.getFirst()
                + (randomClasses.size() > 1 ? " and other classes" : "")
                + ". If it stores them as IDs, they will collide: add " + FRESH_SEEDS + " to its JVM options";
    }
}
