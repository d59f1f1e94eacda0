package dev.postage.report.runner.fingerprint;

import dev.postage.report.files.Sha256;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.util.HexFormat;

/** Digests of twelve hexadecimal digits. They let a baseline detect a changed value without revealing it. */
final class ShortDigest {
    private static final int BYTES = 6;

    private ShortDigest() {}

    static String of(String value) {
        return shorten(Sha256.create().digest(value.getBytes(StandardCharsets.UTF_8)));
    }

    static String of(InputStream content) throws IOException {
        MessageDigest digest = Sha256.create();
        content.transferTo(new DigestOutputStream(OutputStream.nullOutputStream(), digest));
        return shorten(digest.digest());
    }

    private static String shorten(byte[] digest) {
        return HexFormat.of().formatHex(digest, 0, BYTES);
    }
}
