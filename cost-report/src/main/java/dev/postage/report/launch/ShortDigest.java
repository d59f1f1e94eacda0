package dev.postage.report.launch;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;

/** Short digests, which tell one value from another in a baseline without showing either. */
final class ShortDigest {
    private static final int BYTES = 6;

    private ShortDigest() {}

    /** Twelve hexadecimal digits. */
    static String of(String value) {
        try {
            return of(new ByteArrayInputStream(value.getBytes(StandardCharsets.UTF_8)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The same of all that can be read. */
    static String of(InputStream octets) throws IOException {
        try {
            MessageDigest digest = MessageDigest.getInstance("SHA-256");
            octets.transferTo(new DigestOutputStream(OutputStream.nullOutputStream(), digest));
            return HexFormat.of().formatHex(digest.digest(), 0, BYTES);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java has SHA-256", e);
        }
    }
}
