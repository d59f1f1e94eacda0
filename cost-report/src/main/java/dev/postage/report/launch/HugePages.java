package dev.postage.report.launch;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Whether measured JVMs use transparent huge pages. Their heap is never collected, so every allocation touches new
 * memory; huge pages cut the page faults of a startup from 77,000 to 25,000. No count depends on this, so it is not
 * part of the fingerprint.
 *
 * @param offered whether this system provides them on request
 */
public record HugePages(boolean offered) {
    /** Only Linux has this flag, and the JVM warns if no huge pages are available. */
    static final String FLAG = "-XX:+UseTransparentHugePages";

    private static final Path SETTING = Path.of("/sys/kernel/mm/transparent_hugepage/enabled");

    /** The setting of this system. */
    public static HugePages here() {
        // on Windows the path is relative to the current drive, which under Wine may be the root of Linux
        return SETTING.isAbsolute() ? at(SETTING) : new HugePages(false);
    }

    /** @param setting the kernel's list of modes, with the active one in brackets */
    static HugePages at(Path setting) {
        try {
            String modes = Files.readString(setting);
            return new HugePages(modes.contains("[madvise]") || modes.contains("[always]"));
        } catch (IOException _) {
            return new HugePages(false);
        }
    }

    /** The JVM options that request them. */
    List<String> words() {
        return offered ? List.of(FLAG) : List.of();
    }
}
