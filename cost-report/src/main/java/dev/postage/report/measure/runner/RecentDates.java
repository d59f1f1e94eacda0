package dev.postage.report.measure.runner;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.Base64;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.LongStream;

/**
 * Finds dates in a program's input that the fixed date would misjudge: those between the fixed date and the near future. Older
 * dates are in the past by either date, and later ones in the future.
 *
 * @param now the real date
 */
record RecentDates(Instant now) {
    /** A day after the date at which the agent starts a program that keeps to itself. */
    private static final Instant AFTER_FIXED = Instant.parse("2026-10-21T10:10:10Z");

    private static final Duration NEAR_FUTURE = Duration.ofDays(30);

    /** How much is searched at each end of a file, in bytes. */
    private static final int SEARCHED = 256 * 1024;

    /** Seconds since 1970, optionally followed by milliseconds, microseconds or nanoseconds. */
    private static final Pattern EPOCH = Pattern.compile("(?<![\\w.])([12]\\d{9})(?:\\d{3}){0,3}(?!\\w)");

    /** Matches an ISO date, unless it has a time such as T19-53, which is how tools name their files. */
    private static final Pattern ISO = Pattern.compile("(?<!\\d)2\\d{3}-\\d\\d-\\d\\d(?!\\d|T\\d\\d-)");

    private static final Pattern HTTP = Pattern.compile("(?<!\\d)\\d\\d [A-Z][a-z]{2} 2\\d{3}(?!\\d)");
    private static final DateTimeFormatter HTTP_DAY = DateTimeFormatter.ofPattern("dd MMM uuuu", Locale.US);

    /** A JSON object in URL-safe Base64, as in a JSON Web Token. */
    private static final Pattern ENCODED_JSON = Pattern.compile("(?<![\\w-])eyJ[\\w-]++");

    /** Whether the text holds such a date, in plain or in a token. */
    boolean in(String text) {
        return inPlain(text)
                || (text.contains("eyJ")
                        && ENCODED_JSON.matcher(text).results().anyMatch(json -> inPlain(decoded(json.group()))));
    }

    /**
     * Whether the name, the start or the end of a regular file holds such a date, or a name in a directory does; false if it
     * cannot be read.
     */
    boolean in(Path file) {
        String[] names = file.toFile().list();
        if (names != null) {
            return in(String.join("/", names));
        }
        try (RandomAccessFile open = new RandomAccessFile(file.toFile(), "r")) {
            return in(String.valueOf(file.getFileName()))
                    || in(text(open, 0))
                    || (open.length() > SEARCHED && in(text(open, open.length() - SEARCHED)));
        } catch (IOException _) {
            // then the program could not read it either
            return false;
        }
    }

    private static String text(RandomAccessFile file, long position) throws IOException {
        byte[] bytes = new byte[SEARCHED];
        file.seek(position);
        return new String(bytes, 0, Math.max(0, file.read(bytes)), StandardCharsets.ISO_8859_1);
    }

    private boolean inPlain(String text) {
        return mayBeIn(text) && matchesIn(text);
    }

    /** Looks for the year, or the first digits of a timestamp. The patterns are too slow for the many files of a benchmark. */
    private boolean mayBeIn(String text) {
        Instant last = now.plus(NEAR_FUTURE);
        return containsAny(text, year(AFTER_FIXED), year(last))
                || containsAny(text, firstDigits(AFTER_FIXED), firstDigits(last));
    }

    private static boolean containsAny(String text, long lowest, long highest) {
        return LongStream.rangeClosed(lowest, highest).anyMatch(number -> text.contains(Long.toString(number)));
    }

    private static long year(Instant date) {
        return date.atOffset(ZoneOffset.UTC).getYear();
    }

    private static long firstDigits(Instant date) {
        return date.getEpochSecond() / 10_000_000;
    }

    private boolean matchesIn(String text) {
        return EPOCH.matcher(text)
                        .results()
                        .anyMatch(found -> isRecent(Instant.ofEpochSecond(Long.parseLong(found.group(1)))))
                || ISO.matcher(text)
                        .results()
                        .anyMatch(found -> isRecent(found.group(), DateTimeFormatter.ISO_LOCAL_DATE))
                || HTTP.matcher(text).results().anyMatch(found -> isRecent(found.group(), HTTP_DAY));
    }

    private boolean isRecent(String day, DateTimeFormatter format) {
        try {
            return isRecent(LocalDate.parse(day, format).atStartOfDay().toInstant(ZoneOffset.UTC));
        } catch (DateTimeParseException _) {
            return false;
        }
    }

    private boolean isRecent(Instant date) {
        return date.isAfter(AFTER_FIXED) && date.isBefore(now.plus(NEAR_FUTURE));
    }

    private static String decoded(String base64) {
        // a single character left over cannot be decoded
        int length = base64.length() % 4 == 1 ? base64.length() - 1 : base64.length();
        return new String(Base64.getUrlDecoder().decode(base64.substring(0, length)), StandardCharsets.ISO_8859_1);
    }
}
