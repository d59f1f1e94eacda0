package dev.postage.agent.options;

import java.nio.file.Path;
import java.util.List;

/**
 * The option {@code peak=MESSAGE:BYTES:FILE}, with which Postage has the peak memory of one message measured.
 *
 * @param message its number, from 1
 * @param bytes about how much it allocates
 * @param own the packages and classes whose lines are named, from the option {@code own}
 */
public record PeakOptions(long message, long bytes, Path file, List<String> own) {

    static PeakOptions parse(String value, List<String> own) {
        String[] parts = value.split(":", 3);
        if (parts.length < 3) {
            throw new IllegalArgumentException("option peak=" + value + " is invalid: use MESSAGE:BYTES:FILE");
        }
        return new PeakOptions(
                OptionValues.number("peak", parts[0]),
                OptionValues.number("peak", parts[1]),
                OptionValues.path("peak", parts[2]),
                List.copyOf(own));
    }
}
