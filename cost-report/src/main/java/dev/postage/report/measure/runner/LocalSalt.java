package dev.postage.report.measure.runner;

import dev.postage.report.files.OutputFile;
import dev.postage.report.files.PrivateFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/**
 * A random text for cache keys that depend on a secret. It is stored outside the cache, which build servers upload, so a copy of
 * the cache does not let anyone check guesses.
 */
final class LocalSalt {
    private LocalSalt() {}

    /** This user's salt on this machine. If it cannot be stored, each call returns another. */
    static String of(Map<String, String> environment) {
        String fresh = UUID.randomUUID().toString();
        return folder(environment, "XDG_STATE_HOME")
                .or(() -> folder(environment, "APPDATA"))
                .or(() -> folder(environment, "HOME").map(home -> home.resolve(".local/state")))
                .map(state -> stored(state.resolve("postage"), fresh))
                .orElse(fresh);
    }

    private static Optional<Path> folder(Map<String, String> environment, String variable) {
        return Optional.ofNullable(environment.get(variable)).map(Path::of).filter(Path::isAbsolute);
    }

    private static String stored(Path folder, String fresh) {
        try {
            Path file = PrivateFolder.makeAll(folder).resolve("salt");
            if (!Files.exists(file) || Files.size(file) != fresh.length()) {
                OutputFile.write(file, fresh);
            }
            return Files.readString(file);
        } catch (IOException _) {
            // the result is then never found again, which only costs time
            return fresh;
        }
    }
}
