package dev.postage.report.launch;

import java.nio.file.Path;
import java.util.Optional;
import java.util.Properties;

/**
 * The JDK that the user, their build or their test has started Postage with. If that JDK is too old to run Postage, the
 * launcher continues on another one, so the running JVM says nothing about the user's. No other class may ask it.
 *
 * @param home its folder, which may hold a JDK that is too old to measure
 */
public record UserJdk(Path home) {
    /** The system property in which the launcher passes on its own {@code java.home}. */
    private static final String PROPERTY = "postage.user.java.home";

    /** The user's JDK for this process. */
    public static UserJdk current() {
        return new UserJdk(Path.of(System.getProperty(PROPERTY, System.getProperty("java.home"))));
    }

    /** The process of the launcher, if it has continued on this JVM because the user's JDK is too old. */
    public static Optional<ProcessHandle> launcher() {
        return System.getProperty(PROPERTY) == null
                ? Optional.empty()
                : ProcessHandle.current().parent();
    }

    /**
     * This JDK, to measure programs on.
     *
     * @throws LaunchException if it is older than Java 17
     */
    public JavaHome measurable() throws LaunchException {
        return JavaHome.at(home, "the JDK that Postage was started with", "Start it with");
    }

    /** The JDK for tests whose own is too old for the agent: this one, or Postage's if this one is too old as well. */
    public JavaHome forOldTests() {
        try {
            return measurable();
        } catch (LaunchException _) {
            return new JavaHome(
                    Path.of(System.getProperty("java.home")), Runtime.version().feature());
        }
    }

    /** A text that changes with the vendor, version and processor of the JDK, for the keys of caches. */
    public String identity() {
        Optional<Properties> release = JavaHome.releaseFile(home);
        if (release.isEmpty()) {
            return home.toString();
        }
        return String.join(
                " ",
                release.get().getProperty("IMPLEMENTOR"),
                release.get().getProperty("JAVA_VERSION"),
                release.get().getProperty("JAVA_RUNTIME_VERSION"),
                release.get().getProperty("OS_ARCH"));
    }
}
