package dev.postage.report.cli.help;

import java.util.List;
import picocli.CommandLine;
import picocli.CommandLine.Model.UsageMessageSpec;

/**
 * Lists the commands in {@code postage --help}: in groups, with one line each, so that the help fits a screen of 80 by 24
 * characters. Each command's own help has its full description.
 */
public final class CommandListHelp {
    /** The three commands that most people need. */
    static final String MAIN = """
              compare      Check what your branch costs, in any Maven or Gradle project
              count        Measure a program, a service or JMH benchmarks
              check        Measure the scenarios in postage.yaml and check their limits
            """;

    private static final String COMMANDS = MAIN + """
            More commands:
              init         Measure a program and write a postage.yaml with limits for it
              read         Report the cost of tests and requests that the agent counted
              upgrade      Compare two releases of a library, or two commits
              top          Show a live table of what requests cost a running service
              snapshot     Save the counts of a running service, also for Prometheus
              flame        Draw a flame graph from exact counts
              profile      Draw a flame graph with a sampling profiler
              report       Write an HTML report
              merge        Combine several results into one report
            Brokers and codecs:
              bench        Compare the throughput of three RabbitMQ consumers
              amqp         Inspect, validate and convert AMQP 1.0 messages
              gmq          Convert and validate messages in GMQ, Postage's binary format
              bench-codec  Benchmark the codecs against other libraries
            """;

    private CommandListHelp() {}

    /** Replaces picocli's lists of options and commands in the help of the top-level command. */
    public static void add(CommandLine line) {
        UsageMessageSpec usage = line.getCommandSpec().usageMessage();
        usage.sectionMap()
                .put(UsageMessageSpec.SECTION_KEY_COMMAND_LIST, _ -> COMMANDS.replace("\n", System.lineSeparator()));
        usage.sectionKeys(List.of(
                UsageMessageSpec.SECTION_KEY_SYNOPSIS_HEADING,
                UsageMessageSpec.SECTION_KEY_SYNOPSIS,
                UsageMessageSpec.SECTION_KEY_DESCRIPTION,
                UsageMessageSpec.SECTION_KEY_COMMAND_LIST,
                UsageMessageSpec.SECTION_KEY_FOOTER_HEADING,
                UsageMessageSpec.SECTION_KEY_FOOTER));
    }
}
