package dev.postage.report.render.text;

import dev.postage.report.document.Measured;
import dev.postage.report.document.ReportDocument;
import dev.postage.report.runs.Fingerprint;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Which agents besides the counting one were in the counted JVMs. */
public final class AgentWords {
    private AgentWords() {}

    /** A line for each set of agents, and what is not counted of them; empty when there was none. */
    public static List<String> lines(ReportDocument report) {
        TreeMap<String, List<String>> scenarios = new TreeMap<>();
        report.measured()
                .forEach(measured -> agents(report, measured)
                        .ifPresent(agents -> scenarios
                                .computeIfAbsent(agents, same -> new ArrayList<>())
                                .add(PlainText.printable(measured.name()))));
        List<String> lines = new ArrayList<>();
        scenarios.forEach((agents, names) -> {
            String where = names.size() == report.measured().size()
                    ? "the counted JVM"
                    : names.stream().collect(Collectors.joining(", ", "the counted JVM of ", ""));
            lines.add("Other agents in " + where + ": " + PlainText.printable(agents)
                    + ": counts include what they add.");
        });
        if (scenarios.keySet().stream().anyMatch(AgentWords::someLater)) {
            lines.add("Not counted is code that an agent after this one puts into classes which it can change again.");
        }
        return lines;
    }

    private static Optional<String> agents(ReportDocument report, Measured measured) {
        return report.condition(measured, Fingerprint.OTHER_AGENTS).filter(agents -> !agents.isEmpty());
    }

    private static boolean someLater(String agents) {
        return agents.contains("(after)") || agents.contains("(attached)");
    }
}
