package dev.postage.report.result;

import dev.postage.report.cost.Cost;
import dev.postage.report.cost.lines.RecordedLine;
import dev.postage.report.runs.Observations;
import dev.postage.report.runs.Observations.DateRead;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Distinguishes a program whose work may depend on the date from one in which a library only reads it, say for a log.
 */
final class DateUse {
    private static final Pattern READS_DATE = Pattern.compile(
            ".*\\.(now|currentTimeMillis)|Clock\\..*|Calendar\\.getInstance|new:(Date|DateTime|GregorianCalendar)");
    private static final Pattern ASKS_FOR_TODAY =
            Pattern.compile("java\\.time\\.(LocalDate|LocalTime|LocalDateTime|Year|YearMonth|MonthDay)");

    private DateUse() {}

    /** Whether the program read the date, but only in passing; false if its lines are unknown. */
    static boolean isIncidental(Cost cost) {
        List<RecordedLine> lines = cost.lines().recorded();
        Observations seen = cost.runs().metadata().observations();
        return (seen.read(DateRead.Fixed.class) || seen.read(DateRead.Real.class))
                && !lines.isEmpty()
                && lines.stream()
                        .flatMap(line -> line.actions().keySet().stream())
                        .noneMatch(READS_DATE.asMatchPredicate())
                && cost.runs().upper().whole().methods().keySet().stream()
                        .noneMatch(method -> method.name().equals("now")
                                && ASKS_FOR_TODAY.matcher(method.className()).matches());
    }
}
