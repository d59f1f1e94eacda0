package dev.postage.report.compare.builds;

import dev.postage.report.compare.builds.BuildExchange.Facts;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * The modules that only tests depend on, and that those tests therefore take for scaffolding. A module that ships may
 * be among them, such as a server that only the tests of its client use. Not thread-safe.
 */
public final class SupportModules {
    private final Set<Path> folders = new HashSet<>();
    private List<BuiltModule> counted = List.of();

    void learn(Facts facts) {
        facts.withKey("scaffolding").forEach(fact -> folders.add(fact.module()));
    }

    /** Whether a run so far has taken a module for scaffolding. */
    public boolean contains(BuiltModule module) {
        return folders.contains(module.folder());
    }

    /** From now on, all tests count these modules as main code. */
    public void countAsMainCode(List<BuiltModule> modules) {
        counted = List.copyOf(modules);
    }

    /** The folders of the modules that count as main code. */
    public List<Path> mainCode() {
        return counted.stream().map(BuiltModule::folder).toList();
    }

    /** Tells apart the runs whose counts cannot be compared. */
    String description() {
        return counted.isEmpty()
                ? ""
                : " counting " + counted.stream().map(BuiltModule::name).toList();
    }
}
