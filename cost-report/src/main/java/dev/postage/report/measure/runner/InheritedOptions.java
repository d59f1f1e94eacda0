package dev.postage.report.measure.runner;

import dev.postage.report.runs.Fingerprint;
import dev.postage.report.runs.Redaction;
import java.io.File;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Records the options that a measured test inherits from the JVM that runs the tests. They differ between IDEs and build tools,
 * so the fingerprint lists them as part of the program, and not among the conditions that a baseline must match.
 */
record InheritedOptions(List<String> options) {
    private static final String AGENT = "-javaagent:";

    /** The JVM's flags, separated by spaces, without the inherited ones. */
    String removedFromFlags(String flags) {
        String rest = flags + " ";
        for (String option : options) {
            // the last occurrence, because Postage's own flags come first and may include the same one
            rest = rest.replaceFirst("(?s)^(.*) " + asReported(Redaction.option(option)) + " ", "$1 ");
        }
        return rest.stripTrailing();
    }

    /** A pattern for the option as the JVM reports it, which garbles characters beyond ASCII in some locales. */
    private static String asReported(String option) {
        return Stream.of(option.split("\\P{ASCII}+", -1))
                .map(Pattern::quote)
                .collect(Collectors.joining("[\\P{ASCII}?]+"));
    }

    /** The options that load other agents, separated by spaces, without the inherited ones. */
    String removedFromAgents(String arguments) {
        return removedFromFlags(" " + arguments).strip();
    }

    /** The entries that list the inherited options and take their agents out of the conditions; none without such options. */
    Map<String, String> entries(Fingerprint counted) {
        if (options.isEmpty()) {
            return Map.of();
        }
        List<String> agents =
                new ArrayList<>(List.of(counted.otherAgents().orElse("").split(", ", -1)));
        options.stream()
                .filter(option -> option.startsWith(AGENT))
                .forEach(option -> agents.remove(agentFile(option) + " (before)"));
        return Map.of(
                Fingerprint.OTHER_AGENTS,
                String.join(", ", agents),
                Fingerprint.INHERITED_OPTIONS,
                options.stream().map(InheritedOptions::name).distinct().collect(Collectors.joining(" ")));
    }

    /** An option's name without its value, which may be a local path or a password, because reports are shared. */
    private static String name(String option) {
        return option.startsWith(AGENT) ? AGENT + agentFile(option) : option.replaceFirst("(?s)(=|(?<=/a):).*", "");
    }

    private static String agentFile(String option) {
        return new File(option.substring(AGENT.length()).split("=", 2)[0]).getName();
    }
}
