package dev.postage.start;

import java.io.File;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds a JDK that can run Postage's own code. */
final class PostageJdk {
    /** The feature release that the command line is compiled for. */
    static final int RELEASE = 25;

    static final String VARIABLE = "POSTAGE_JAVA_HOME";
    private static final String EXECUTABLE = File.separatorChar == '/' ? "java" : "java.exe";
    private static final Pattern VERSION = Pattern.compile("(?m)^JAVA_VERSION=\"(\\d{1,4})");

    private PostageJdk() {}

    /** Whether a JVM with this {@code java.specification.version} can run it. */
    static boolean isRecentEnough(String version) {
        return !version.startsWith("1.") && Integer.parseInt(version) >= RELEASE;
    }

    /**
     * The folder in {@code POSTAGE_JAVA_HOME}, or else that of the first JDK on the {@code PATH} that is recent enough.
     *
     * @param named the value of {@code POSTAGE_JAVA_HOME}; empty if it is not set
     * @param path the value of {@code PATH}
     * @throws FileNotFoundException if there is none; its message says what to install
     */
    static File find(String named, String path) throws FileNotFoundException {
        if (!named.isEmpty()) {
            if (!isUsable(new File(named))) {
                throw new FileNotFoundException(
                        VARIABLE + " is " + named + ", but it must be the folder of a JDK " + RELEASE + " or newer");
            }
            return new File(named);
        }
        for (String folder : path.split(File.pathSeparator, -1)) {
            File home = homeOf(new File(folder, EXECUTABLE));
            if (isUsable(home)) {
                return home;
            }
        }
        throw new FileNotFoundException("Postage itself runs on Java " + RELEASE + ", so install a JDK " + RELEASE
                + " beside yours and set " + VARIABLE + " to its folder");
    }

    /** An entry of the {@code PATH} often has only a link to the executable. */
    private static File homeOf(File executable) {
        try {
            return new File(executable.getCanonicalFile().getParentFile(), "..").getCanonicalFile();
        } catch (IOException e) {
            return executable;
        }
    }

    private static boolean isUsable(File home) {
        File release = new File(home, "release");
        if (!release.isFile() || !new File(home, "bin/" + EXECUTABLE).canExecute()) {
            return false;
        }
        try {
            Matcher version = VERSION.matcher(new String(Files.readAllBytes(release.toPath()), StandardCharsets.UTF_8));
            return version.find() && Integer.parseInt(version.group(1)) >= RELEASE;
        } catch (IOException e) {
            return false;
        }
    }
}
