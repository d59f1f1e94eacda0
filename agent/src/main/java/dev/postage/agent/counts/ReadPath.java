package dev.postage.agent.counts;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * A call path on which the main code has used a database or a server.
 *
 * @param statement without its literals; empty unless the kind is {@link Kind#SQL}
 * @param steps the frames of the main code, the outermost first; at least one
 */
public record ReadPath(Kind kind, String statement, List<Step> steps) {
    /** The entry of the fingerprint that has a {@link #line} for each. */
    public static final String ENTRY = "program.reads";

    /** The last line of that entry if it lacks some paths. */
    public static final String INCOMPLETE = "INCOMPLETE\n";

    private static final String SEPARATOR = "\u0002";
    private static final int FIELDS_OF_STEP = 5;

    /** What happened at its end. */
    public enum Kind {
        SQL,
        HTTP,
        /** A call of a Spring Data repository, or a look-up in a persistence context. */
        LOOK_UP,
        /** A call of any mock. */
        MOCK
    }

    /**
     * One call. The last two components are written as {@code package.Class#method}.
     *
     * @param line as the class file numbers it; 0 if other code has run a stream that this method's class has built
     * @param callee the method of the next frame; empty if the call was counted before it began
     * @param looped the function that the callee runs for each element; empty if it is not a loop
     */
    public record Step(String className, String method, int line, String callee, String looped) {}

    public ReadPath {
        steps = List.copyOf(steps);
    }

    public String line() {
        StringBuilder line = new StringBuilder(kind.name()).append(SEPARATOR).append(plain(statement));
        for (Step step : steps) {
            for (String field : List.of(step.className, step.method, "" + step.line, step.callee, step.looped)) {
                line.append(SEPARATOR).append(plain(field));
            }
        }
        return line.append('\n').toString();
    }

    private static String plain(String text) {
        return text.replace('\n', ' ').replace(SEPARATOR, " ");
    }

    /** Reads those of a fingerprint. Lines that a later release may have written are left out. */
    public static List<ReadPath> in(Map<String, String> fingerprint) {
        List<ReadPath> all = new ArrayList<>();
        for (String line : fingerprint.getOrDefault(ENTRY, "").split("\n", -1)) {
            String[] fields = line.split(SEPARATOR, -1);
            List<Step> steps = new ArrayList<>();
            for (int i = 2;
                    i + FIELDS_OF_STEP <= fields.length && fields[i + 2].matches("\\d{1,9}");
                    i += FIELDS_OF_STEP) {
                steps.add(new Step(
                        fields[i], fields[i + 1], Integer.parseInt(fields[i + 2]), fields[i + 3], fields[i + 4]));
            }
            if (fields[0].matches("SQL|HTTP|LOOK_UP|MOCK") && !steps.isEmpty()) {
                all.add(new ReadPath(Kind.valueOf(fields[0]), fields[1], steps));
            }
        }
        return all;
    }
}
