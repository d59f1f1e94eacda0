package dev.postage.report.document.text;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;

/** Loads the templates, style sheets and scripts that pages are made from. */
public final class Resources {
    private Resources() {}

    /**
     * Reads a UTF-8 resource from the package of a class.
     *
     * @throws IllegalStateException if the resource does not exist
     * @throws UncheckedIOException if it cannot be read
     */
    public static String text(Class<?> neighbour, String name) {
        try (InputStream in = neighbour.getResourceAsStream(name)) {
            if (in == null) {
                throw new IllegalStateException(name + " is missing from the Postage jar; rebuild the jar");
            }
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException("could not read " + name + " from the Postage jar", e);
        }
    }
}
