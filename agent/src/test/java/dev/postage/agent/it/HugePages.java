package dev.postage.agent.it;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Transparent huge pages, which Postage also requests for measured JVMs: they save two thirds of a startup's page faults. */
final class HugePages {
    /** Empty unless the kernel provides them on request. With any other setting, the flag would only risk a warning. */
    static final List<String> FLAGS = onRequest() ? List.of("-XX:+UseTransparentHugePages") : List.of();

    private HugePages() {}

    private static boolean onRequest() {
        try {
            return Files.readString(Path.of("/sys/kernel/mm/transparent_hugepage/enabled"))
                    .contains("[madvise]");
        } catch (IOException notLinux) {
            return false;
        }
    }
}
