package dev.postage.report.check.junit;

import java.util.Optional;

/**
 * What can affect the cost of a test. Comments, line numbers and unrelated test classes are no inputs. Files outside
 * the class path are not seen, and nor is a variable or property that only a library names and that is not on the
 * command line.
 *
 * <p>The baseline stores only the {@linkplain #publicDigest public digest}, and an outdated one only costs time. A test
 * with settings can therefore pass in a shared JVM only through the cache of the same machine.
 *
 * <p>The inputs come from the class files, because a shared JVM does not show which initialisers a test would have run
 * on its own. A digest of the whole class path would be simpler, but would differ between build tools and after every
 * commit.
 *
 * @param files a digest of its classes, libraries and resources, which does not depend on where they are
 * @param settings the properties, environment variables and agents that it may use, with their values; empty if there are none
 */
public record TestInputs(String files, String settings) {

    /** The digest for a baseline. There is none if the test has settings, because even a digest could give them away. */
    public Optional<String> publicDigest() {
        return settings.isEmpty() ? Optional.of(files) : Optional.empty();
    }
}
