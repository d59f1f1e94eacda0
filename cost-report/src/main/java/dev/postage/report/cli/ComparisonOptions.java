package dev.postage.report.cli;

import dev.postage.report.cli.options.HotOption;
import dev.postage.report.cli.options.JvmOptions;
import dev.postage.report.cli.options.PositionalArguments;
import dev.postage.report.cli.options.TimedOption;
import dev.postage.report.cli.options.VerboseOption;
import dev.postage.report.compare.ComparisonRun;
import dev.postage.report.compare.builds.CommitOptions;
import dev.postage.report.config.selection.Requests;
import dev.postage.report.config.selection.UsageException;
import dev.postage.report.console.Console;
import dev.postage.report.console.Invocation;
import dev.postage.report.console.PageSources;
import dev.postage.report.console.ResultWriter;
import dev.postage.report.console.ResultWriter.Format;
import dev.postage.report.launch.Secrets;
import dev.postage.report.measure.MessageCount;
import dev.postage.report.result.Shard;
import dev.postage.report.runs.Glob;
import dev.postage.report.verdict.ScopedLimit;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options that {@code compare} and {@code upgrade} share. */
final class ComparisonOptions {
    @Option(names = "--tests", description = "Compare only the project's ordinary tests, as 'postage read' does.")
    private boolean tests;

    @Option(
            names = "--all-benchmarks",
            description = "Measure every JMH benchmark that the change can reach. By default, benchmarks get about as"
                    + " much time as the tests.")
    private boolean allBenchmarks;

    @Option(
            names = "--strict",
            description = "Fail ordinary tests on small growth too, such as one more object, and a changed method"
                    + " that costs twice as much.")
    private boolean strict;

    @Mixin
    private HotOption hot = new HotOption();

    @Option(
            names = "--require-checked",
            description = "Exit with code 4 if any changed method was not run by a checked ordinary test.")
    private boolean requireChecked;

    @Option(
            names = "--include",
            paramLabel = "PATH_OR_GLOB",
            description = "Copy files that Git ignores into the checkouts of both commits; can be repeated.")
    private List<String> included = new ArrayList<>();

    @Option(
            names = "--limit",
            paramLabel = "GLOB:METRIC<=VALUE",
            description =
                    "A limit, as in 'postage count'; growth is relative to the old side. Default: 5 %% more"
                            + " instructions (more if the estimated time fell), 25 %% more estimated time, no extra objects,"
                            + " and only slightly more memory, I/O, SQL or waiting. Ordinary tests have the defaults of 'postage read'.")
    private List<String> limits = new ArrayList<>();

    @Option(names = "--json", paramLabel = "FILE|-", description = "Write the result as JSON.")
    private Optional<Path> json = Optional.empty();

    @Option(names = "--markdown", paramLabel = "FILE", description = "Write the result as Markdown for a pull request.")
    private Optional<Path> markdown = Optional.empty();

    @Option(
            names = {"-o", "--output"},
            paramLabel = "FILE",
            description = "Write the result as an HTML page.")
    private Optional<Path> page = Optional.empty();

    @Option(names = "--junit-xml", paramLabel = "FILE", description = "Write the result as JUnit XML.")
    private Optional<Path> junitXml = Optional.empty();

    @Option(names = "--no-source", description = PageSources.HELP)
    private boolean noSource;

    @Option(
            names = "--no-advice",
            paramLabel = "PLACE",
            description = "Give no advice on a changed line (Orders.java:32) or method (Orders#find); can be repeated.")
    private List<String> noAdvice = new ArrayList<>();

    @Mixin
    private VerboseOption verbose = new VerboseOption();

    @Mixin
    private TimedOption timed = new TimedOption();

    @Mixin
    private JvmOptions jvmOptions = new JvmOptions();

    ResultWriter writer(Console console) {
        return verbose.writer(console)
                .keepingResult()
                .withoutSource(noSource)
                .to(Format.JSON, json)
                .to(Format.MARKDOWN, markdown)
                .to(Format.PAGE, page)
                .to(Format.JUNIT_XML, junitXml);
    }

    /** @throws IOException if one of the writer's files could not be written */
    ComparisonRun run(LaunchingCommand command, ResultWriter writer, MessageCount messages) throws IOException {
        writer.requireWritable();
        List<String> all = command.spec.root().commandLine().getParseResult().expandedArgs();
        Secrets secrets = Secrets.inCommandLine(all, command.console.directory());
        Invocation typed = new Invocation(all.stream().map(secrets::hideIn).toList());
        return new ComparisonRun(
                jvmOptions.session(command.console, command.cleanup), writer, messages, timed.isSet(), typed);
    }

    /** @param usual what is measured without {@code --tests} */
    CommitOptions forCommits(
            CommitOptions.Subject usual, PositionalArguments arguments, Optional<Shard> shard, boolean inPlace) {
        if (tests && timed.isSet()) {
            throw new UsageException("--timed cannot be combined with --tests");
        }
        if (tests && allBenchmarks) {
            throw new UsageException("--all-benchmarks cannot be combined with --tests, which skips the benchmarks");
        }
        if (inPlace && json.map(Path::toString).equals(Optional.of("-"))) {
            throw new UsageException("--in-place shows the output of your build, so give --json a file instead of '-'");
        }
        // only validates, before anything is built
        limits(List.of());
        CommitOptions.Subject subject = tests ? CommitOptions.Subject.TESTS : usual;
        return new CommitOptions(
                new CommitOptions.Checks(
                        limits,
                        strict,
                        requireChecked,
                        hot.names(),
                        noAdvice.stream().map(Glob::new).toList()),
                new CommitOptions.BuildOptions(arguments.program().orElse(List.of()), included, inPlace),
                subject,
                allBenchmarks,
                shard);
    }

    List<ScopedLimit> limits(List<String> scenarios) {
        return limits.stream().map(text -> Requests.limit(text, scenarios)).toList();
    }
}
