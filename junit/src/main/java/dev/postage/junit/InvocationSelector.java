package dev.postage.junit;

import java.util.ArrayList;
import java.util.List;
import java.util.Properties;

/**
 * Tells the measured JVM which arguments of a parameterized test to run.
 *
 * @param invocations as the test JVM saw them, outermost first
 * @param match how the measured JVM recognises them
 */
record InvocationSelector(List<Invocation> invocations, Match match) {
    private static final String PREFIX = "dev.postage.junit.invocation.";

    /** From the safest to the last resort. */
    enum Match {
        POSITION_AND_LABEL,
        /** For a source whose order differs between JVMs, such as {@code Set.of}. */
        LABEL,
        /** For arguments whose text differs between JVMs, such as a random ID. */
        POSITION
    }

    static InvocationSelector readFrom(Properties properties) {
        List<Invocation> invocations = new ArrayList<>();
        while (properties.getProperty(PREFIX + invocations.size()) != null) {
            String[] parts = properties.getProperty(PREFIX + invocations.size()).split(" ", 2);
            invocations.add(new Invocation(Integer.parseInt(parts[0]), parts[1]));
        }
        return new InvocationSelector(invocations, Match.valueOf(properties.getProperty(PREFIX + "match", "POSITION")));
    }

    void writeTo(Properties properties) {
        for (int depth = 0; depth < invocations.size(); depth++) {
            Invocation invocation = invocations.get(depth);
            properties.setProperty(PREFIX + depth, invocation.position() + " " + invocation.label());
        }
        properties.setProperty(PREFIX + "match", match.name());
    }

    /** Whether an invocation that lies inside {@code depth} others is the wanted one. */
    boolean accepts(int depth, Invocation candidate) {
        if (depth >= invocations.size()) {
            return true;
        }
        Invocation wanted = invocations.get(depth);
        return switch (match) {
            case POSITION_AND_LABEL -> wanted.equals(candidate) || wanted.equals(candidate.unlabelled());
            case LABEL -> wanted.label().equals(candidate.label());
            case POSITION -> wanted.position() == candidate.position();
        };
    }
}
