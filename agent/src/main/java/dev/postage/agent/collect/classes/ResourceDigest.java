package dev.postage.agent.collect.classes;

import dev.postage.agent.counts.OwnResource;
import dev.postage.agent.library.BuildMetadata;
import java.io.File;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.zip.CRC32;

/** Digests a resource without what differs between two builds of it. Baselines store the results. */
final class ResourceDigest {
    /** Only this many bytes are searched for comments and stamps, because instrumented patterns are slow. */
    private static final int HEAD = 1 << 15;

    private static final Pattern OUTPUT = Pattern.compile("^(.*)[/\\\\](target|build)[/\\\\].*");
    private static final Pattern SETTINGS = Pattern.compile(".*\\.(properties|ya?ml|conf|toml)");
    private static final Pattern COMMENT = Pattern.compile("(?m)^[ \\t]*+(#.*+)?(\\n|\\z)");
    private static final Pattern STAMP = Pattern.compile("\\b(?:"
            // a date with a time: in ISO or local order, as Date prints it, without separators, or since the epoch
            + "\\d{1,4}[-./]\\d\\d?[-./]\\d{1,4}[T _@,-]{1,3}\\d\\d?[\\\\:.-]*\\d\\d[\\d\\\\:.+Z-]*"
            + "|\\w{3} \\w{3} \\d\\d [\\d\\\\:]{8,10} \\S+ \\d{4}"
            + "|20\\d\\d[01]\\d[0-3]\\d[-T_.]?\\d{4,9}|1[7-9]\\d{11}\\b"
            // the value of a key that describes the build
            + "|(?i:(?:buil[dt]|git)[-._ ]?(?:time(?:stamp)?|date|at|on|number|commit(?:.id)?|revision)"
            + "\"? *[=:>] *\"?[^\\n\"<]*))");

    private ResourceDigest() {}

    /**
     * Reads and closes the stream. A digest has 16 bits, too few to confirm a guess of a secret.
     *
     * @param root the folder or jar on the class path that has the resource
     */
    static OwnResource of(File root, String name, InputStream content) throws IOException {
        try (content) {
            String head = head(name, content);
            Optional<String> source = source(root, name);
            String bare = source.isEmpty()
                    ? head
                    : BuildMetadata.withoutStamps(BuildMetadata.withoutDetails(head, source.get()), source.get());
            CRC32 checksum = new CRC32();
            checksum.update(bare.getBytes(StandardCharsets.ISO_8859_1));
            for (String more = next(content); !more.isEmpty(); more = next(content)) {
                checksum.update(more.getBytes(StandardCharsets.ISO_8859_1));
            }
            return new OwnResource(name, (int) checksum.getValue() & OwnResource.MAX_DIGEST);
        }
    }

    private static String head(String name, InputStream content) throws IOException {
        String head = next(content);
        String text =
                SETTINGS.matcher(name).matches() ? COMMENT.matcher(head + "\n").replaceAll("") : head;
        return STAMP.matcher(text).replaceAll("");
    }

    /**
     * The head of a resource's source, which shows what a person has written. It is an empty text if the build has
     * generated the resource, and absent if the module's sources cannot be found.
     */
    private static Optional<String> source(File root, String name) throws IOException {
        File[] folders = new File(OUTPUT.matcher(root.getPath()).replaceFirst("$1"), "src/main").listFiles();
        if (folders == null) {
            return Optional.empty();
        }
        for (File folder : folders) {
            if (new File(folder, name).isFile()) {
                try (InputStream source = new FileInputStream(new File(folder, name))) {
                    return Optional.of(head(name, source));
                }
            }
        }
        return Optional.of("");
    }

    /** The next {@link #HEAD} bytes that are not carriage returns. */
    private static String next(InputStream in) throws IOException {
        byte[] bytes = new byte[HEAD];
        int length = 0;
        for (int read = in.read(bytes); read > 0; read = in.read(bytes, length, HEAD - length)) {
            for (int i = length, end = length + read; i < end; i++) {
                if (bytes[i] != '\r') {
                    bytes[length++] = bytes[i];
                }
            }
        }
        return new String(bytes, 0, length, StandardCharsets.ISO_8859_1);
    }
}
