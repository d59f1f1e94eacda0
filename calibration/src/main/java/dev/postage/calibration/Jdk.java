package dev.postage.calibration;

import dev.postage.calibration.catalog.Catalog;
import dev.postage.calibration.workload.Definition;
import dev.postage.calibration.workload.Role;
import dev.postage.report.launch.JavaHome;
import dev.postage.report.launch.LaunchException;
import dev.postage.report.launch.UserJdk;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Option;

/** The JDK that runs the workloads. */
final class Jdk {
    /** The release whose times the prices are fitted to. */
    static final int REFERENCE = 17;

    @Option(names = "--jdk", paramLabel = "HOME", description = "The JDK that runs the workloads. Default: this one.")
    Path home = UserJdk.current().home();

    JavaHome java() throws LaunchException {
        return JavaHome.choose(Optional.of(home), System.getenv());
    }

    /** All workloads on the reference JDK. Other JDKs only judge the fit, so they run the held-out ones. */
    List<Definition> workloads() throws LaunchException {
        return java().feature() == REFERENCE ? Catalog.all() : Catalog.withRole(Role.HELD_OUT);
    }
}
