package dev.postage.report.launch;

import dev.postage.report.files.Sha256;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Digests the content of input files, without the secrets in them, and whatever line endings and byte-order mark they
 * were saved with. The comments, addresses and paths in a file of settings are left out too. Not thread-safe.
 */
final class FileDigest {
    private static final int DIGITS = 8;

    /** A file of up to this many bytes may be nothing but a password. */
    private static final int MAX_SECRET_BYTES = 128;

    /** A file of up to this many bytes may be settings with a password. Nobody can guess the rest of a larger one. */
    private static final int MAX_SETTINGS_BYTES = 16 * 1024;

    private static final Pattern KEY_FILE = Pattern.compile("(?i).*\\.(pem|key|crt|jks|p12|pfx|keystore|keytab|env)");
    private static final Pattern SETTINGS_FILE = Pattern.compile("(?i).*\\.(properties|ya?ml|conf|cfg|ini|toml)");
    private static final Pattern COMMENT = Pattern.compile("(?m)^[ \\t]*#.*\\n?");
    private static final String UTF_8_MARK = "\u00ef\u00bb\u00bf";

    private final MessageDigest digest = Sha256.create();

    /** @throws IOException if the file cannot be read */
    void add(Path file) throws IOException {
        if (KEY_FILE.matcher(file.toString()).matches()) {
            return;
        }
        try (InputStream in = Files.newInputStream(file)) {
            // this charset maps each byte to a character, so it reads any file
            String start = new String(in.readNBytes(MAX_SETTINGS_BYTES + 1), StandardCharsets.ISO_8859_1);
            String text = start.startsWith(UTF_8_MARK) ? start.substring(UTF_8_MARK.length()) : start;
            if (start.length() <= MAX_SETTINGS_BYTES) {
                add(withoutSecrets(text.replace("\r", ""), file));
                return;
            }
            while (!text.isEmpty()) {
                add(text.replace("\r", ""));
                text = new String(in.readNBytes(MAX_SETTINGS_BYTES), StandardCharsets.ISO_8859_1);
            }
        }
    }

    private static String withoutSecrets(String content, Path file) {
        String text = content;
        if (SETTINGS_FILE.matcher(file.toString()).matches()) {
            text = ValueDigest.withoutPlaces(COMMENT.matcher(content).replaceAll(""));
        }
        if (text.length() <= MAX_SECRET_BYTES) {
            List<String> words = List.of(text.strip().split("\\s+", -1));
            String numbers = ValueDigest.ofNumbersIn(text);
            return NamedValue.ofArguments(words).stream()
                    .map(ValueDigest::of)
                    .collect(Collectors.joining(" ", numbers, ""));
        }
        Secrets secrets = new Secrets(file.toAbsolutePath().getParent());
        secrets.addCredentials(text);
        return text.contains("-----BEGIN ") ? ValueDigest.SECRET : secrets.hideIn(text);
    }

    private void add(String text) {
        digest.update(text.getBytes(StandardCharsets.ISO_8859_1));
    }

    /** The digest of all the files, in hexadecimal. Call it once. */
    String finish() {
        return HexFormat.of().formatHex(digest.digest()).substring(0, DIGITS);
    }
}
