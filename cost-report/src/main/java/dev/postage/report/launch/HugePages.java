package dev.postage.report.launch;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Whether measured JVMs have their heap in huge pages. It is never collected, so all it hands out is memory that no one has
 * touched, and the system makes that ready page by page: 77,000 times in a start, or 25,000 times with them. No count depends
 * on it, which is why it is not in the fingerprint.
 *
 * @param offered whether this system gives them to who asks
 */
public record HugePages(boolean offered) {
    /** Linux alone knows the flag; where pages are not to be had, the JVM warns. */
    static final String FLAG = "-XX:+UseTransparentHugePages";

    private static final Path SETTING = Path.of("/sys/kernel/mm/transparent_hugepage/enabled");

    /** What this system does. */
    public static HugePages here() {
        return at(SETTING);
    }

    /** @param setting the file with the system's modes, the one in force in brackets */
    static HugePages at(Path setting) {
        try {
            String modes = Files.readString(setting);
            return new HugePages(modes.contains("[madvise]") || modes.contains("[always]"));
        } catch (IOException e) {
            return new HugePages(false);
        }
    }

    /** The words that ask for them. */
    List<String> words() {
        return offered ? List.of(FLAG) : List.of();
    }
}
