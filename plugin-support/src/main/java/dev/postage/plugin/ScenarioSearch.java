package dev.postage.plugin;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Notices when no project of a build has the requested scenario. Projects may report from several threads.
 *
 * @param scenario the requested name
 * @param projects how many projects take part
 * @param reported the scenarios of each project that has reported so far; shared by the whole build, and used as the lock
 */
public record ScenarioSearch(String scenario, long projects, Map<String, List<String>> reported) {
    /**
     * Records the scenarios of one project.
     *
     * @throws PostageException if this is the last project and none had the requested scenario
     */
    public void report(String project, List<String> names) throws PostageException {
        synchronized (reported) {
            reported.put(project, names);
            if (reported.size() >= projects && reported.values().stream().noneMatch(all -> all.contains(scenario))) {
                throw new PostageException(
                        "No project in this build has a scenario named '" + scenario + "'. " + advice());
            }
        }
    }

    private String advice() {
        String available = new TreeMap<>(reported)
                .entrySet().stream()
                        .filter(project -> !project.getValue().isEmpty())
                        .map(project -> String.join(", ", project.getValue()) + " (in " + project.getKey() + ")")
                        .collect(Collectors.joining("; "));
        return available.isEmpty()
                ? "Scenarios are defined in postage.yaml, and none of the projects has that file."
                : "Available scenarios: " + available + ".";
    }
}
