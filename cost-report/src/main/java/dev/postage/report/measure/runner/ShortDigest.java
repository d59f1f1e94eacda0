package dev.postage.report.measure.runner;

import dev.postage.report.files.Sha256;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;

/** Digests of twelve hexadecimal digits. Anyone can check a guess against one, so they are not for secrets. */
final class ShortDigest {
    private static final int BYTES = 6;

    private ShortDigest() {}

    static String of(String value) {
        return HexFormat.of().formatHex(Sha256.create().digest(value.getBytes(StandardCharsets.UTF_8)), 0, BYTES);
    }
}
