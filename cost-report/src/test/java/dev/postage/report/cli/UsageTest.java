package dev.postage.report.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.console.ClosedPipe;
import dev.postage.report.console.Console;
import dev.postage.report.console.Progress;
import dev.postage.report.console.SummaryLine;
import dev.postage.report.cost.MetricType;
import dev.postage.report.launch.Cleanup;
import dev.postage.report.sample.Golden;
import dev.postage.report.verdict.ExitCode;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.channels.Channels;
import java.nio.channels.Pipe;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

final class UsageTest {
    private static final String CONFIGURATION = """
            schema: 1
            classPath: .
            brokers: {one: {main: app.Broker}, two: {main: app.Broker}}
            feeder: {main: app.Feeder}
            scenarios:
              - {name: raw, main: app.Raw, arguments: ["{queue}", "{n}"]}
              - {name: library, main: app.Library, arguments: "{n}", default: false}
            """;

    private static final List<String> MISTAKES = List.of(
            "",
            "bench-cod",
            "compare main verify",
            "compare --tests --timed",
            "compare -Ppassword=hunter2-secret",
            "bench-code --foo",
            "bench-code 1",
            "bench-code many",
            "bench-code 10 20",
            "bench-code --scenario nothing*",
            "bench-code --broker three",
            "bench-code --limit raw:blocks=1",
            "bench-code --limit rwa:blocks<=1",
            "bench-code --baseline main --no-baseline",
            "bench-code --baseline a/b",
            "bench-code --save-baseline ../x",
            "bench-code --repeat 0",
            "bench-code --prove --repeat 1",
            "bench-code --mode quick",
            "bench-code --time-limit 5",
            "bench-code --java nowhere",
            "bench-code --config nowhere.yaml",
            "bench-code --json",
            "count",
            "count -cp app.jar app.Main {n}",
            "count --bar -- app.Main {n}",
            "count -- -cp app.jar",
            "count -- app.Main",
            "count --at 5 -- app.Main {n}",
            "count --at 1,20,10 -- app.Main {n}",
            "count --at 0,1 -- app.Main {n}",
            "count --prove --varies -- app.Main {n}",
            "count --at x -- app.Main {n}",
            "count --env =x -- app.Main {n}",
            "count --env SHOP -- app.Main {n}",
            "count --stdin nowhere.txt -- app.Main {n}",
            "count --sizes 1,2,4,8 -- app.Main {n}",
            "count --sizes 1,2,4 -- app.Main {n} {size}",
            "count --sizes 1,2,2,4 -- app.Main {n} {size}",
            "count --sizes 1,2,4,8k -- app.Main {n} {size}",
            "count --sizes 1,2,4,8 --stdin {size}.txt -- app.Main {n}",
            "count --limit *:bytes<=linear -- app.Main {n}",
            "count --predict 100 -- app.Main {n}",
            "count --limit other:blocks<=1 -- app.Main {n}",
            "init",
            "check --watch --save-baseline main",
            "init -- --module app/app.Main {n}",
            "flame",
            "flame raw -o x.png",
            "flame ras -o x.svg",
            "flame raw 1 -o x.svg",
            "flame raw --metric speed -o x.svg",
            "flame raw --metric time --whole-run -o x.svg",
            "read --limit *:time<=2us",
            "flame raw --baseline a/b -o x.svg",
            "flame raw --save-baseline a/b -o x.svg",
            "flame --diff a.tree -o x.svg",
            "flame raw --diff a.tree b.tree -o x.svg",
            "flame raw many",
            "flame raw 10 20",
            "flame raw --threads main",
            "flame raw -- app.Main {n}",
            "flame 10 20 -- app.Main {n}",
            "flame -- app.Main",
            "flame --at 1,10,30 -- app.Main {n}",
            "report -o page.html nowhere.json",
            "report -o page.html postage.yaml",
            "report -o page.html postage.yaml --scenario raw",
            "report -o page.html --link-flames nowhere",
            "report -o page.html --scenario nothing*",
            "report -o page.html --bar",
            "report result.json -- app.Main {n}",
            "report result.json other.json",
            "report result.json -o result.json",
            "report raw",
            "bench 1000",
            "count -- -h",
            "report --scenario raw -- app.Main {n}",
            "report -- app.Main",
            "profile",
            "profile ras -o x.svg",
            "profile raw -o x.tree",
            "profile raw 1 -o x.svg",
            "profile raw --event time -o x.svg",
            "profile raw --seconds 0 -o x.svg");

    @TempDir
    private Path folder;

    @BeforeEach
    void writeConfiguration() throws IOException {
        Files.writeString(folder.resolve("postage.yaml"), CONFIGURATION);
    }

    private TestConsole console() {
        return new TestConsole(folder, Map.of());
    }

    @Test
    void mistakesAreAnsweredWithWhatIsValid() throws Exception {
        StringBuilder report = new StringBuilder();
        for (String mistake : MISTAKES) {
            TestConsole console = console();
            String[] arguments = mistake.isEmpty() ? new String[0] : mistake.split(" ");
            assertThat(console.execute(arguments)).as(mistake).isEqualTo(ExitCode.WRONG_USAGE.code());
            assertThat(console.out()).as(mistake).isEmpty();
            report.append("$ postage ").append(mistake).append('\n');
            report.append(console.err().replace(folder.toString(), "FOLDER"));
        }
        Golden.matches("cli/mistakes.txt", report.toString());
    }

    @Test
    void eachCommandShowsAnExampleIfThereIsNoConfiguration() throws Exception {
        Files.delete(folder.resolve("postage.yaml"));
        for (String command : List.of("flame", "profile", "report", "bench-code")) {
            TestConsole console = console();
            assertThat(console.execute(command)).isEqualTo(ExitCode.WRONG_USAGE.code());
            String measuring = command.equals("bench-code") ? "count" : command;
            assertThat(console.err())
                    .startsWith("postage: there is no postage.yaml or fixtures/postage.yaml in ")
                    .contains("\n  postage " + measuring + " -- -cp app.jar com.example.Main {n}\n")
                    .contains("\n  postage init -- -cp app.jar com.example.Main {n}\n");
        }
    }

    @Test
    void scenariosThatAreAllLeftOutByDefaultHaveToBeNamed() throws Exception {
        String none = CONFIGURATION.replace("\"{n}\"]}", "\"{n}\"], default: false}");
        Files.writeString(folder.resolve("postage.yaml"), none);
        TestConsole console = console();
        assertThat(console.execute("bench-code")).isEqualTo(ExitCode.WRONG_USAGE.code());
        assertThat(console.err())
                .startsWith("postage: every scenario has 'default: false', so choose one with --scenario. Available"
                        + " scenarios: raw, library\n");
    }

    @Test
    void helpListsEveryCommandOnOneScreen() {
        TestConsole console = console();
        assertThat(console.execute("--help")).isZero();
        String commands = FailureHandler.commands(Postage.commandLine(Console.ofProcess(), new Cleanup()));
        assertThat(commands.split(", "))
                .contains("count", "bench-codec")
                .allSatisfy(command -> assertThat(console.out()).contains("\n  " + command + "  "));
        assertThat(console.out().lines()).hasSizeLessThanOrEqualTo(24).allMatch(line -> line.length() <= 80);
    }

    @Test
    void briefHelpShowsAFewOptionsThatExistAndAnExample() throws Exception {
        StringBuilder report = new StringBuilder();
        Map<String, CommandLine> commands =
                Postage.commandLine(Console.ofProcess(), new Cleanup()).getSubcommands();
        List<String> names = commands.keySet().stream()
                .filter(name -> commands.get(name).getCommandSpec().mixinStandardHelpOptions())
                .toList();
        for (String name : Stream.concat(Stream.of(""), names.stream()).toList()) {
            TestConsole console = console();
            assertThat(console.execute((name + " -h").strip().split(" ")))
                    .as(name)
                    .isZero();
            assertThat(console.out().lines())
                    .hasSizeLessThanOrEqualTo(24)
                    .anyMatch(line -> line.startsWith("  postage "))
                    .filteredOn(line -> line.startsWith("  -"))
                    .allSatisfy(line -> assertThat(commands.get(name)
                                    .getCommandSpec()
                                    .findOption(line.strip().split(" ", 2)[0]))
                            .isNotNull());
            report.append("$ postage ")
                    .append((name + " -h").strip())
                    .append('\n')
                    .append(console.out());
        }
        assertThat(names).contains("compare", "count", "check", "bench-code", "read");
        Golden.matches("cli/brief-help.txt", report.toString());
    }

    @Test
    void helpShowsOptionsExitCodesAndExamples() throws Exception {
        StringBuilder report = new StringBuilder();
        for (String command : List.of(
                "--help",
                "compare --help",
                "check --help",
                "count --help",
                "report --help",
                "init --help",
                "flame --help",
                "profile --help",
                "merge --help",
                "top --help",
                "snapshot --help",
                "bench --help")) {
            TestConsole console = console();
            assertThat(console.execute(command.split(" "))).isZero();
            assertThat(console.err()).isEmpty();
            assertThat(console.out())
                    .as("examples can be copied: none is broken into two lines")
                    .contains("\nExamples:\n")
                    .satisfies(help -> assertThat(help.substring(help.indexOf("\nExamples:\n") + 11)
                                    .lines()
                                    .takeWhile(line -> !line.isEmpty()))
                            .allMatch(line -> line.startsWith("  postage ")));
            report.append("$ postage ").append(command).append('\n').append(console.out());
        }
        Golden.matches("cli/help.txt", report.toString());
    }

    @Test
    void helpBreaksNoMetricAtItsDots() throws Exception {
        for (String command : List.of("bench-code", "count", "read", "upgrade")) {
            TestConsole console = console();
            assertThat(console.execute(command, "--help")).isZero();
            for (MetricType metric : MetricType.values()) {
                boolean inSuites = !metric.isTime()
                        && !metric.isMeasured()
                        && !metric.isBackground()
                        && !metric.isPeak()
                        && !metric.isAboutTheJit();
                if (inSuites || !command.equals("read")) {
                    assertThat(console.out()).as(command).contains(" " + metric.syntax());
                }
            }
        }
    }

    /** As a full disk or a reader that has gone. */
    @Test
    void aResultThatCannotBePrintedIsAFailure() {
        OutputStream full = new OutputStream() {
            @Override
            public void write(int octet) throws IOException {
                throw new IOException("No space left on device");
            }
        };
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        Console console = new Console(
                new Console.Streams(
                        new PrintStream(full, true, StandardCharsets.UTF_8),
                        new PrintStream(err, true, StandardCharsets.UTF_8),
                        false,
                        false,
                        new ClosedPipe()),
                Map.of(),
                folder,
                new SummaryLine(),
                new Progress());
        assertThat(Postage.execute(console, new Cleanup(), "--help")).isEqualTo(ExitCode.FAILED.code());
        assertThat(err.toString(StandardCharsets.UTF_8))
                .isEqualTo(
                        "postage: could not write the whole result to standard output. Check that the disk is not full\n");
    }

    @ParameterizedTest
    @ValueSource(strings = {"--help", "amqp inspect --hex-lines"})
    void endsQuietlyIfTheReaderHasLeft(String command) throws IOException {
        Path messages = Files.writeString(folder.resolve("messages.hex"), "005375a00568656c6c6f\n".repeat(1_000));
        Pipe pipe = Pipe.open();
        pipe.source().close();
        ClosedPipe closed = new ClosedPipe();
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        try (PrintStream out =
                new PrintStream(closed.watching(Channels.newOutputStream(pipe.sink())), true, StandardCharsets.UTF_8)) {
            Console.Streams streams =
                    new Console.Streams(out, new PrintStream(err, true, StandardCharsets.UTF_8), false, false, closed);
            Console console = new Console(streams, Map.of(), folder, new SummaryLine(), new Progress());
            String[] words = (command.startsWith("amqp") ? command + " " + messages : command).split(" ");

            assertThat(Postage.execute(console, new Cleanup(), words)).isZero();
        }
        assertThat(closed.wasSeen()).isTrue();
        assertThat(err.toByteArray()).isEmpty();
    }

    @Test
    void coloursOnlyForTerminalsThatWantThem() {
        assertThat(coloured(Map.of(), true)).isTrue();
        assertThat(coloured(Map.of(), false)).isFalse();
        assertThat(coloured(Map.of("NO_COLOR", "1"), true)).isFalse();
        assertThat(coloured(Map.of("TERM", "dumb"), true)).isFalse();
    }

    private boolean coloured(Map<String, String> environment, boolean terminal) {
        Console console = new TestConsole(folder, environment, terminal).console();
        return console.coloured(console.out());
    }

    @Test
    void showsProgressToPeopleOnly() {
        assertThat(new TestConsole(folder, Map.of(), true).console().showsProgress())
                .isTrue();
        assertThat(new TestConsole(folder, Map.of("CI", "true"), true).console().showsProgress())
                .isFalse();
        assertThat(new TestConsole(folder, Map.of(), false).console().showsProgress())
                .isFalse();
    }

    @Test
    void drawsNoWiderThanTheTerminal() {
        assertThat(width("COLUMNS", "40")).isEqualTo(40);
        assertThat(width("COLUMNS", "132")).isEqualTo(132);
        // what is no number of columns is that of a terminal nobody has resized
        assertThat(width("COLUMNS", "0")).isEqualTo(80);
        assertThat(width("OTHER", "40")).isEqualTo(80);
    }

    private int width(String variable, String value) {
        return new TestConsole(folder, Map.of(variable, value), false).console().width();
    }

    /** There is no such program: a message about it would show that it was started first. */
    @ParameterizedTest
    @CsvSource({
        "count --json none/x.html",
        "count --markdown none/x.html",
        "report -o none/x.html",
        "report --markdown none/x.html",
        "flame -o none/x.html",
        "profile -o none/x.html",
        "count --save-baseline main",
        "flame 10 -o x.html --save-baseline main"
    })
    void reportsUnwritableFilesBeforeMeasuring(String options) throws IOException {
        Files.writeString(folder.resolve("baselines"), "a file");
        TestConsole console = new TestConsole(folder, Map.of());
        String words = options + " -- -cp . Never {n}";
        assertThat(console.execute(words.split(" "))).isEqualTo(ExitCode.FAILED.code());
        assertThat(console.out()).isEmpty();
        assertThat(console.err())
                .isEqualTo(
                        options.contains("none")
                                ? "postage: cannot write x.html, because the folder " + folder.resolve("none")
                                        + " does not exist. Create it first\n"
                                : "postage: " + folder.resolve("baselines")
                                        + " is not a folder, so Postage cannot write "
                                        + (options.startsWith("count") ? "main.txt" : "main.Never.tree")
                                        + " there. Rename or remove it\n");
    }
}
