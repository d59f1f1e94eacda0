package dev.postage.gradle;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.gradle.api.services.BuildService;
import org.gradle.api.services.BuildServiceParameters;

/** Holds the state of a {@link dev.postage.plugin.ScenarioSearch} for the duration of one build. */
public abstract class ScenarioRegistry
        implements BuildService<BuildServiceParameters.None>, Supplier<Map<String, List<String>>> {
    private final Map<String, List<String>> scenarios = new HashMap<>();

    /** Called by Gradle. */
    public ScenarioRegistry() {}

    @Override
    public Map<String, List<String>> get() {
        return scenarios;
    }
}
