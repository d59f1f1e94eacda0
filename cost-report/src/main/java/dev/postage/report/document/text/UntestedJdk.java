package dev.postage.report.document.text;

import dev.postage.agent.library.JdkRelease;
import dev.postage.report.result.Result;
import dev.postage.report.result.TestSuite;
import dev.postage.report.runs.Fingerprint;
import java.util.List;
import java.util.stream.Stream;

/** The warning that a measured JVM was newer than any that Postage has been tested on. */
public final class UntestedJdk {
    private UntestedJdk() {}

    /** One sentence for each such release, however many scenarios and suites ran on it. */
    public static List<String> notes(Result report) {
        return Stream.concat(
                        report.measured().stream()
                                .map(row -> report.rows().metadata(row).fingerprint()),
                        report.suites().stream().map(TestSuite::fingerprint))
                .map(Fingerprint::javaRelease)
                .filter(release -> release > JdkRelease.NEWEST_TESTED)
                .distinct()
                .map(release -> "Postage has not been tested on Java " + release + ", only up to Java "
                        + JdkRelease.NEWEST_TESTED + ", so it may miss some of the JDK's work.")
                .toList();
    }
}
