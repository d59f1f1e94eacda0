package dev.postage.report.baseline;

import dev.postage.report.runs.CallTreeBuilder;
import dev.postage.report.runs.Counts;
import dev.postage.report.runs.MethodKey;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** Reads the text of {@link CallTreeFile}; whatever is wrong is told with its line. */
final class CallTreeReader {
    private static final int WORDS = 7;
    private static final String END = "end ";

    /** Or the word for none. */
    private static final Pattern DESCRIPTOR = Pattern.compile("\\\\e|\\(.*\\)\\[*([VZBCSIJFD]|L[^;]+;)");

    /** Sums of two such numbers need no check. */
    private static final long HIGHEST = 999_999_999_999_999_999L;

    private final String file;
    private final String[] lines;
    private final CallTreeBuilder builder = new CallTreeBuilder();

    /** The path of the line before, and those it goes on from. */
    private final List<Integer> open = new ArrayList<>();

    private Counts total = Counts.ZERO;
    private int at;
    private int paths;
    private int lastPath;

    CallTreeReader(String file, String[] lines) {
        this.file = file;
        this.lines = lines;
    }

    StoredTree read() throws BaselineFormatException {
        try {
            return parsed();
        } catch (IllegalArgumentException e) {
            throw new BaselineFormatException(file, Math.min(at, lines.length), e.getMessage());
        }
    }

    private StoredTree parsed() {
        String version = next();
        boolean ends = version.equals(CallTreeFile.VERSION);
        if (!ends && !version.equals(CallTreeFile.WITHOUT_END)) {
            throw new IllegalArgumentException("'" + Excerpt.of(version) + "' found, expected '" + CallTreeFile.VERSION
                    + "': give a file that 'postage flame -o NAME" + CallTreeFile.ENDING + "' has written");
        }
        String scenario = value("scenario");
        long messages = number(value("messages"), 1);
        String unit = value("unit");
        String jdk = value("jdk");
        boolean ended = paths(ends);
        return new StoredTree(file, lastPath, new RecordedTree(scenario, messages, unit, jdk, builder.build()), ended);
    }

    /** Reads all paths; whether their number follows. */
    private boolean paths(boolean needsEnd) {
        lastPath = at;
        String line = next();
        while (!line.isEmpty() && !line.startsWith(END)) {
            path(line.split(" ", -1));
            paths++;
            lastPath = at;
            line = next();
        }
        if ((needsEnd || !line.isEmpty()) && !line.equals(END + paths)) {
            throw new IllegalArgumentException((line.isEmpty() ? "the end of the file" : "'" + Excerpt.of(line) + "'")
                    + " found behind " + paths + " paths, expected '" + END
                    + "' and their number: a part of the file is"
                    + " lost, write it anew");
        }
        return !line.isEmpty();
    }

    /** The next line that is not empty; nothing at the end. */
    private String next() {
        at++;
        while (at <= lines.length && lines[at - 1].isBlank()) {
            at++;
        }
        // spaces that belong to a value are written as words
        return at > lines.length ? "" : lines[at - 1].stripTrailing();
    }

    private String value(String name) {
        String line = next();
        if (!line.startsWith(name + " ")) {
            throw new IllegalArgumentException(
                    "'" + Excerpt.of(line) + "' found, expected '" + name + "' and its value");
        }
        return Token.read(line.substring(name.length() + 1));
    }

    private void path(String[] words) {
        if (words.length != WORDS) {
            throw new IllegalArgumentException(words.length + " words found, expected " + WORDS
                    + ": depth, instructions, blocks, bytes, class, name, descriptor");
        }
        if (at == lines.length && !DESCRIPTOR.matcher(words[6]).matches()) {
            throw new IllegalArgumentException("the end of the file found behind '" + Excerpt.of(words[6])
                    + "', expected a whole descriptor: a part of the file is lost, write it anew");
        }
        long depth = number(words[0], 0);
        if (depth > open.size()) {
            throw new IllegalArgumentException(
                    "depth " + depth + " found, expected at most " + open.size() + " behind the line before");
        }
        open.subList((int) depth, open.size()).clear();
        int caller = open.isEmpty() ? -1 : open.get(open.size() - 1);
        int call =
                builder.call(caller, new MethodKey(Token.read(words[4]), Token.read(words[5]), Token.read(words[6])));
        Counts self = new Counts(number(words[1], -HIGHEST), number(words[2], -HIGHEST), number(words[3], -HIGHEST));
        total = total.plus(self);
        requireInRange(total.instructions());
        requireInRange(total.blocks());
        requireInRange(total.bytes());
        builder.add(call, self);
        open.add(call);
    }

    private static long number(String word, long least) {
        try {
            long number = Long.parseLong(word);
            if (number >= least) {
                return requireInRange(number);
            }
        } catch (NumberFormatException e) {
            // falls through to the sentence below
        }
        throw new IllegalArgumentException(
                "'" + Excerpt.of(word) + "' found, expected a whole number from " + least + " up");
    }

    private static long requireInRange(long number) {
        if (number > HIGHEST || number < -HIGHEST) {
            throw new IllegalArgumentException(
                    "counts that add up to " + number + " found, expected at most " + HIGHEST);
        }
        return number;
    }
}
