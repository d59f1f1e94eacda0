package dev.postage.report.cli.help;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.UsageMessageSpec;

/**
 * Lists the metrics in the help of each subcommand whose options take one. The list is a section of its own, because picocli
 * would break the names at their dots in the description of an option.
 */
public final class MetricHelp {
    private static final String SECTION = "metrics";
    private static final String INDENT = "  ";

    private MetricHelp() {}

    /** Adds the lists to the subcommands of this command. */
    public static void add(CommandLine line) {
        for (CommandLine command : Set.copyOf(line.getSubcommands().values())) {
            command.getCommandSpec().options().stream()
                    .filter(option -> option.paramLabel().contains("METRIC"))
                    .map(OptionSpec::completionCandidates)
                    .filter(Objects::nonNull)
                    .findFirst()
                    .ifPresent(names -> addSection(command.getCommandSpec().usageMessage(), names));
        }
    }

    private static void addSection(UsageMessageSpec usage, Iterable<String> names) {
        List<String> sections = new ArrayList<>(usage.sectionKeys());
        sections.add(sections.indexOf(UsageMessageSpec.SECTION_KEY_EXIT_CODE_LIST_HEADING), SECTION);
        usage.sectionKeys(sections);
        usage.sectionMap().put(SECTION, _ -> String.format("%nMetrics:%n%s%n", wrapped(names, usage.width())));
    }

    private static String wrapped(Iterable<String> names, int width) {
        List<String> lines = new ArrayList<>();
        for (String name : names) {
            int last = lines.size() - 1;
            if (last >= 0 && (lines.get(last) + ", " + name + ",").length() <= width) {
                lines.set(last, lines.get(last) + ", " + name);
            } else {
                lines.add(INDENT + name);
            }
        }
        return String.join("," + System.lineSeparator(), lines);
    }
}
