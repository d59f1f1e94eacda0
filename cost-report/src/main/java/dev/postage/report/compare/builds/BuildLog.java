package dev.postage.report.compare.builds;

import dev.postage.report.launch.Secrets;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** The output of a build. It is only written to a file once a message refers to it, and that file outlives the command. Not thread-safe. */
public final class BuildLog {
    private final String text;
    private final Secrets secrets;
    private Optional<Path> file = Optional.empty();

    /** @param secrets are hidden in the file */
    public BuildLog(String text, Secrets secrets) {
        this.text = text;
        this.secrets = secrets;
    }

    /** Hides the same secrets in a text that the build has written elsewhere. */
    public String hideIn(String written) {
        return secrets.hideIn(written);
    }

    /** A sentence that names the file, which only its owner can read. */
    String whereabouts() {
        try {
            if (file.isEmpty()) {
                Path folder = Path.of(System.getProperty("java.io.tmpdir"));
                file = Optional.of(Files.writeString(
                        Files.createTempFile(folder, "postage-build-", ".log"), secrets.hideIn(text)));
            }
            return "The log is " + file.get();
        } catch (IOException e) {
            return "The log cannot be saved: " + e.getMessage();
        }
    }
}
