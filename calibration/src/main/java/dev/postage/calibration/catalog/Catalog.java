package dev.postage.calibration.catalog;

import dev.postage.calibration.workload.Definition;
import dev.postage.calibration.workload.Role;
import dev.postage.calibration.workload.heldout.HeldOutWorkloads;
import dev.postage.calibration.workload.library.LibraryWorkloads;
import dev.postage.calibration.workload.mechanism.MechanismWorkloads;
import java.util.List;
import java.util.stream.Stream;

/** All workloads, in a fixed order. */
public final class Catalog {
    private static final List<Definition> ALL = Stream.of(
                    LibraryWorkloads.all(), MechanismWorkloads.all(), HeldOutWorkloads.all())
            .flatMap(List::stream)
            .toList();

    static {
        // Logback is on the class path as a workload. It would print the debug output of all other libraries.
        System.setProperty("slf4j.provider", "org.slf4j.helpers.NOP_FallbackServiceProvider");
        System.setProperty("slf4j.internal.verbosity", "WARN");
    }

    private Catalog() {}

    /** The fit workloads, followed by the held-out ones. */
    public static List<Definition> all() {
        return ALL;
    }

    /** The workloads that have the given role. */
    public static List<Definition> withRole(Role role) {
        return ALL.stream().filter(definition -> definition.role() == role).toList();
    }

    /**
     * Looks up a workload.
     *
     * @throws IllegalArgumentException if there is none of that name
     */
    public static Definition named(String name) {
        return ALL.stream()
                .filter(definition -> definition.name().equals(name))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("There is no workload named '" + name + "'"));
    }
}
