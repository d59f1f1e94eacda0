package dev.postage.report.check.junit;

import dev.postage.report.files.Sha256;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.zip.CRC32;
import java.util.zip.CheckedOutputStream;

/** Digests resources without their secrets, and without what differs between two builds of the same sources. */
public final class ResourceDigest {
    /** The resources that describe the build, often with its time or commit, or list all of its benchmarks. */
    private static final Pattern BUILD_INFO = Pattern.compile(
            "META-INF/(BenchmarkList|CompilerHints|MANIFEST\\.MF|maven/.*|build-info\\.properties|.*\\.kotlin_module)|git\\.properties");

    /** A build may write a password into a resource, and a digest of it would let anyone test their guesses. */
    private static final Pattern SECRET = Pattern.compile(
            "(?i)((?<!by)pass(word|wd|phrase)?|pwd|secret|token|credentials?|(api|access|private|secret).?key)\"? *[=:>] *+"
                    + "(?!\"?(true|false)\\b)(\"[^\"]*\"|.*)"
                    + "|://[^/@\\s]*@");

    /** Larger resources are taken for data, and are not searched for names. */
    private static final int MAX_TEXT_BYTES = 1 << 20;

    private ResourceDigest() {}

    /** Whether the resource with this path on the class path only describes the build. */
    public static boolean describesBuild(String name) {
        return BUILD_INFO.matcher(name).matches();
    }

    /**
     * Reads a resource to its end. The digest of a text ignores line endings, which Git may convert.
     *
     * @param texts gets the content if it is a text
     */
    public static String of(InputStream in, Consumer<String> texts) throws IOException {
        byte[] start = in.readNBytes(MAX_TEXT_BYTES);
        String text = new String(start, StandardCharsets.ISO_8859_1);
        if (start.length == MAX_TEXT_BYTES || text.indexOf(0) >= 0) {
            return checksum(start, in);
        }
        texts.accept(text);
        return Sha256.abbreviated(
                text.lines().map(line -> SECRET.matcher(line).replaceAll("")).collect(Collectors.joining("\n")));
    }

    private static String checksum(byte[] start, InputStream rest) throws IOException {
        CRC32 checksum = new CRC32();
        checksum.update(start);
        rest.transferTo(new CheckedOutputStream(OutputStream.nullOutputStream(), checksum));
        return Long.toString(checksum.getValue());
    }
}
