package dev.postage.report.runs;

import java.util.Map;
import java.util.regex.Pattern;

/** Keeps a benchmark's baseline comparable although the release that saved it dropped some options of {@code @Fork}. */
final class LegacyForkOptions {
    /** Only those that change no count. The JVM reports {@code -p} as {@code --module-path}. */
    private static final Pattern ONCE_DROPPED = Pattern.compile(" (?:-Xss\\d+k|-Xmx\\d+[kK]?"
            + "|-XX:[+-]AllowRedefinitionToAddDeleteMethods|(-XX:MaxHeapSize=|--module-path=)\\S+)(?!\\S)");

    private static final String USUAL_HEAP = " -Xms1g -Xmx1g ";

    private LegacyForkOptions() {}

    /** The conditions of a new measurement, without those of the options that its baseline lacks. */
    static Fingerprint align(Fingerprint baseline, Fingerprint now) {
        String saved = baseline.entries().get(Fingerprint.FLAGS);
        String flags = now.entries().get(Fingerprint.FLAGS);
        if (saved == null || flags == null || !baseline.entries().containsKey(Operations.PER_DELIVERY)) {
            return now;
        }
        if (saved.contains(USUAL_HEAP)) {
            // Postage's own flags repeat the program's maximum, in bytes
            flags = flags.replaceFirst(" -Xms1g -Xmx\\d+ ", USUAL_HEAP);
        }
        String shared = ONCE_DROPPED
                .matcher(flags)
                .replaceAll(option -> saved.contains(option.group(option.group(1) == null ? 0 : 1)) ? "$0" : "");
        return now.with(Map.of(Fingerprint.FLAGS, shared));
    }
}
