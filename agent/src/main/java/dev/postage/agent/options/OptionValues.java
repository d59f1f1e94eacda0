package dev.postage.agent.options;

import dev.postage.agent.collect.LiveSnapshots;
import dev.postage.agent.instrument.plan.CountingUnit;
import dev.postage.agent.instrument.plan.DeliveryPoint;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/** Converts the values of the agent's options. An invalid one causes an {@link IllegalArgumentException} that says what is allowed. */
final class OptionValues {
    private OptionValues() {}

    static Path path(String key, String value) {
        try {
            return Path.of(value).toAbsolutePath();
        } catch (InvalidPathException e) {
            throw new IllegalArgumentException(
                    "option " + key + "=" + value + " is not a valid path: " + e.getReason(), e);
        }
    }

    /** Refuses JDK methods: the agent calls the JDK too, so its own work would count as inside them. */
    static DeliveryPoint inside(String value) {
        DeliveryPoint method = DeliveryPoint.parse(value);
        if (method.mayBeInJdk()) {
            throw new IllegalArgumentException("option inside=" + value
                    + " names a JDK method, which is not supported: name the method of your program that calls it");
        }
        return method;
    }

    static long number(String key, String value) {
        try {
            long number = Long.parseLong(value);
            if (number > 0) {
                return number;
            }
        } catch (NumberFormatException e) {
            // reported below
        }
        throw new IllegalArgumentException(
                "option " + key + "=" + value + " is invalid: give the planned number of deliveries, 1 or more");
    }

    static String requests(String value) {
        if (value.equals("on") || value.equals("off") || value.equals("threads")) {
            return value;
        }
        throw new IllegalArgumentException("option requests=" + value + " is invalid: use on or off");
    }

    /** The seconds between snapshots. */
    static long interval(String value) {
        try {
            int seconds = value.equals("off") ? 0 : Integer.parseInt(value);
            if (seconds >= 0) {
                return seconds == 0 ? LiveSnapshots.OFF : seconds;
            }
        } catch (NumberFormatException e) {
            // reported below
        }
        throw new IllegalArgumentException(
                "option snapshots=" + value + " is invalid: give the seconds between snapshots, or off");
    }

    /** Returns true for the first of two allowed values, and false for the second. */
    static boolean choice(String key, String value, String one, String other) {
        if (value.equals(one) || value.equals(other)) {
            return value.equals(one);
        }
        throw new IllegalArgumentException("option " + key + "=" + value + " is invalid: use " + one + " or " + other);
    }

    static CountingUnit unit(String value) {
        for (CountingUnit unit : CountingUnit.values()) {
            if (unit.word().equals(value)) {
                return unit;
            }
        }
        throw new IllegalArgumentException(
                "option unit=" + value + " is invalid: use instructions or outside-intrinsics, or leave it out");
    }

    /** Translates a glob with {@code *} and {@code ?}. */
    static Pattern glob(String glob) {
        StringBuilder regex = new StringBuilder();
        for (int i = 0; i < glob.length(); i++) {
            char c = glob.charAt(i);
            if (c == '*') {
                regex.append(".*");
            } else if (c == '?') {
                regex.append('.');
            } else {
                regex.append(Pattern.quote(String.valueOf(c)));
            }
        }
        return Pattern.compile(regex.toString(), Pattern.DOTALL);
    }

    /** The lines of a file in UTF-8. */
    static Set<String> linesOf(String key, String value) {
        try (InputStream in = new FileInputStream(value)) {
            return Set.copyOf(List.of(new String(in.readAllBytes(), StandardCharsets.UTF_8)
                    .replace("\r", "")
                    .split("\n", 0)));
        } catch (IOException e) {
            throw new IllegalArgumentException("option " + key + " must name a readable file: " + e.getMessage(), e);
        }
    }
}
