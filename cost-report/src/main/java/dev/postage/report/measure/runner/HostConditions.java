package dev.postage.report.measure.runner;

import dev.postage.report.code.classpath.JvmEnvironment;
import dev.postage.report.files.Sha256;
import dev.postage.report.launch.Program;
import dev.postage.report.runs.Fingerprint;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Records what a program can see of its machine and Postage cannot fix: the host, the user and several folders. A
 * baseline may come from another machine and may be public, so only digests are stored.
 */
final class HostConditions {
    private static final Path HOST = Path.of("/proc/sys/kernel/hostname");
    private static final int DIGEST_DIGITS = 12;

    private HostConditions() {}

    /**
     * The entries of the fingerprint.
     *
     * @param program that runs there
     * @param environment of this process
     */
    static SortedMap<String, String> of(Program program, Map<String, String> environment) {
        SortedMap<String, String> entries = new TreeMap<>();
        SortedMap<String, String> seen = JvmEnvironment.cleared(environment);
        put(entries, "host", host());
        put(entries, "user", System.getProperty("user.name", ""));
        put(entries, "home", System.getProperty("user.home", "") + ":" + seen.getOrDefault("HOME", ""));
        put(entries, "folder", program.directory().toAbsolutePath().normalize().toString());
        put(entries, "path", seen.getOrDefault("PATH", seen.getOrDefault("Path", "")));
        put(entries, "temporary", seen.getOrDefault("TMPDIR", seen.getOrDefault("TEMP", "")));
        return entries;
    }

    /** Anyone can check a guess against the digest, so the value must not be a secret. */
    private static void put(Map<String, String> entries, String what, String value) {
        entries.put(Fingerprint.PLACE + what, Sha256.abbreviated(value).substring(0, DIGEST_DIGITS));
    }

    private static String host() {
        try {
            return Files.isReadable(HOST)
                    ? Files.readString(HOST)
                    : InetAddress.getLocalHost().getHostName();
        } catch (IOException _) {
            // an unknown name is recorded as empty
            return "";
        }
    }
}
