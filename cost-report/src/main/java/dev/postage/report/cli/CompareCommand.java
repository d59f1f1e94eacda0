package dev.postage.report.cli;

import dev.postage.report.cli.options.PositionalArguments;
import dev.postage.report.cli.options.ProgramOptions;
import dev.postage.report.compare.Shards;
import dev.postage.report.compare.builds.CommitOptions;
import dev.postage.report.compare.git.BaseChoice;
import dev.postage.report.config.ConfigurationException;
import dev.postage.report.config.selection.UsageException;
import dev.postage.report.console.Console;
import dev.postage.report.console.ResultWriter;
import dev.postage.report.launch.Cleanup;
import dev.postage.report.launch.LaunchException;
import dev.postage.report.measure.MessageCount;
import dev.postage.report.result.Shard;
import dev.postage.report.verdict.LimitException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code postage compare}: checks what the changes of a branch cost. */
@Command(
        name = "compare",
        description = "Builds a Maven or Gradle project as it is now and at its merge base with another branch, and"
                + " compares the cost of its tests, JMH benchmarks and scenarios. The project needs no setup."
                + " Arguments after '--' go to the build.",
        customSynopsis = "postage compare [REF] [OPTIONS] [-- BUILD ARGUMENTS]",
        sortOptions = false,
        footer = {
            "  postage compare",
            "  postage compare --in-place -- verify",
            "  postage compare HEAD --include .env",
            "  postage compare release-2 -- -Pfast -Dtest='Cart*'"
        })
final class CompareCommand extends LaunchingCommand {
    @Parameters(
            paramLabel = "REF",
            hideParamSyntax = true,
            description = "A branch, tag or commit. Default: the target of the pull request, or the default branch.")
    private List<String> words = new ArrayList<>();

    @Option(
            names = "--in-place",
            description = "Count the tests in your own build, which runs in the working tree with all its plugins and"
                    + " output, as in '--in-place -- verify'. If it fails, the exit code is 1.")
    private boolean inPlace;

    @Option(
            names = "--shard",
            paramLabel = "I/N",
            description = "Compare one of N shares of the test classes, as in 2/8. Write each result with --json,"
                    + " and get the verdict from 'postage merge'.")
    private Optional<String> shard = Optional.empty();

    @Mixin
    private ComparisonOptions options = new ComparisonOptions();

    CompareCommand(Console console, Cleanup cleanup) {
        super(console, cleanup);
    }

    @Override
    public Integer call()
            throws ConfigurationException, LimitException, LaunchException, IOException, InterruptedException {
        PositionalArguments arguments = PositionalArguments.of(spec.commandLine(), words);
        if (arguments.names().size() > 1) {
            throw new UsageException("name at most one branch or commit. Arguments for the build go after '--'");
        }
        Optional<Shard> part = shard.map(CompareCommand::parseShard);
        ResultWriter writer = options.writer(console);
        if (part.isPresent()) {
            // the result of an earlier attempt must not be merged if this one fails or is killed
            writer.writePlaceholder(Shards.unfinished(part.get()));
        }
        return options.run(this, writer, MessageCount.atMost(ProgramOptions.USUAL))
                .compareWithCommit(
                        BaseChoice.mergeBase(
                                arguments.names().stream().findFirst(),
                                console.environment(),
                                console.isOnBuildServer()),
                        options.forCommits(CommitOptions.Subject.ALL, arguments, part, inPlace));
    }

    private static Shard parseShard(String text) {
        return Shard.parse(text)
                .orElseThrow(() -> new UsageException(
                        "'" + text + "' is not a shard. Give --shard a number from 1 and the total, as in 1/8 to 8/8"));
    }
}
