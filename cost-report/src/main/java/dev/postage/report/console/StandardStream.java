package dev.postage.report.console;

import java.io.IOException;
import java.io.InputStream;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;

/** Finds out whether standard output and standard error are terminals, and how large. */
enum StandardStream {
    OUT(1),
    ERR(2);

    /** The system property in which the start script lists the streams that are terminals. */
    private static final String KNOWN = "postage.terminals";

    private final int descriptor;

    StandardStream(int descriptor) {
        this.descriptor = descriptor;
    }

    boolean isTerminal() {
        String known = System.getProperty(KNOWN);
        return known == null ? looksLikeOne() : known.contains(name().toLowerCase(Locale.ROOT));
    }

    /** Rows and columns, such as {@code 24 80}; empty if unknown. */
    String size() {
        // stty queries the terminal on its standard input
        ProcessBuilder stty = new ProcessBuilder("/bin/sh", "-c", "exec stty size <&2").redirectError(Redirect.INHERIT);
        try (InputStream answer = stty.start().getInputStream()) {
            return new String(answer.readAllBytes(), StandardCharsets.US_ASCII).strip();
        } catch (IOException _) {
            return "";
        }
    }

    /**
     * Linux shows the device of each stream. Elsewhere the JDK only says whether both input and output are terminals.
     */
    @SuppressWarnings("SystemConsoleNull") // with the property there is no console for files in any version
    private boolean looksLikeOne() {
        try {
            Path device = Files.readSymbolicLink(Path.of("/proc/self/fd", Integer.toString(descriptor)));
            return device.startsWith("/dev/pts") || device.toString().startsWith("/dev/tty");
        } catch (IOException | UnsupportedOperationException _) {
            System.setProperty("jdk.console", "java.base");
            return System.console() != null;
        }
    }
}
