package dev.postage.report.it;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import dev.postage.report.cli.Main;
import dev.postage.report.console.ShellQuoting;
import dev.postage.report.document.ReportDocument;
import dev.postage.report.result.JarChange;
import dev.postage.report.upgrade.libraries.YamlProgram;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A program's messages with two releases of a library that it uses, which Maven gets. */
@Tag("ci")
final class UpgradeIT {
    private static final String CLASSES =
            Path.of("target", "test-classes").toAbsolutePath().toString();
    private static final String SOURCE = Path.of("src", "test", "java")
            .resolve(YamlProgram.class.getName().replace('.', '/') + ".java")
            .toAbsolutePath()
            .toString();
    private static final String PROGRAM = YamlProgram.class.getName();

    private static Map<String, String> variables;

    @TempDir
    private Path folder;

    @BeforeAll
    static void rememberWhatMavenResolves(@TempDir Path home) throws IOException {
        variables = RememberingMaven.install(home);
    }

    private CommandLineRun run(String... arguments) throws IOException {
        return CommandLineRun.of(folder, variables, console -> console.execute(arguments));
    }

    /** Measures each release in a single JVM. */
    private CommandLineRun upgrade(String... words) throws Exception {
        return upgradeAt("1,10,20", words);
    }

    private CommandLineRun upgradeAt(String messages, String... words) throws Exception {
        List<String> all = new ArrayList<>(List.of("upgrade", "--at", messages, "--delivery", PROGRAM + "#write"));
        all.addAll(List.of(words));
        all.addAll(List.of("--", "-cp", CLASSES, PROGRAM, "{n}"));
        return run(all.toArray(String[]::new));
    }

    @Test
    void reportsTheChangeInCost() throws Exception {
        String out = upgradeAt(
                        "12,24",
                        "org.yaml:snakeyaml",
                        "2.1",
                        "2.2",
                        "--verbose",
                        "--markdown",
                        "comparison.md",
                        "--json",
                        "comparison.json")
                .ends(0)
                .out();
        assertThat(out)
                .containsPattern("\\APassed: .*\n\nBefore and after, per message\n +metric +2\\.1 +2\\.2 +change")
                .contains("  snakeyaml 2.1 -> 2.2\n")
                .contains("Per message: -2.0 instructions, +0 objects, +0 bytes.")
                .contains("org.yaml.snakeyaml.representer.BaseRepresenter.representScalar")
                .containsPattern("\n    instructions +[0-9,.]+ +[0-9,.]+ +-2\\.0 ")
                .contains("No count per message has grown.");
        assertThat(folder.resolve("comparison.md")).content().contains("\n- **`snakeyaml 2.1 -> 2.2`**\n");
        assertThat(ReportDocument.read(Files.readString(folder.resolve("comparison.json")))
                        .result()
                        .differences()
                        .orElseThrow()
                        .jars())
                .containsExactly(new JarChange("snakeyaml", Optional.of("2.1"), Optional.of("2.2"), true));
    }

    @Test
    void theSuggestedOptionsAcceptAnUpgrade() throws Exception {
        String out = upgrade("org.yaml:snakeyaml", "2.1", "2.0").ends(3).out();
        List<String> words = new ArrayList<>(List.of("org.yaml:snakeyaml", "2.1", "2.0"));
        Pattern.compile("--limit '([^']+)'")
                .matcher(out)
                .results()
                .forEach(option -> words.addAll(List.of("--limit", option.group(1))));

        upgrade(words.toArray(String[]::new)).ends(0);
    }

    @Test
    void findsTheReleaseThatDidItWithSuggestedCommandsThatRunAsPrinted() throws Exception {
        // the limit has these calls counted, and no other metric changes as much
        String calls = "calls(java.util.regex.Pattern#matcher)";
        String reversed = upgrade(
                        "--verbose",
                        "--limit",
                        "*:" + calls + "<=+0%",
                        "--limit",
                        "*:instructions<=1",
                        "org.yaml:snakeyaml",
                        "2.2..2.0")
                .ends(1)
                .err();

        String report = runSuggestion(reversed, "first: ");
        assertThat(report)
                .contains("2.0: 7.0 " + calls + " per message\n", "\n2.1: 5.0 " + calls + " per message\n")
                .contains("org.yaml:snakeyaml 2.1 caused the change.\nIt lowered " + calls
                        + " from 7.0 to 5.0 per message.\n")
                .contains("broke 1 limit");

        runSuggestion(report, "of the change with: ");
        assertThat(folder.resolve("upgrade-flame.html")).content().contains("representScalar");
    }

    /** Has a shell run the rest of the line after the marker, and returns its output. One limit is always broken. */
    private String runSuggestion(String output, String marker) throws Exception {
        assertThat(output).contains(marker);
        String command = output.substring(output.indexOf(marker) + marker.length())
                .lines()
                .findFirst()
                .orElseThrow();
        String postage = ShellQuoting.join(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-cp",
                System.getProperty("java.class.path"),
                Main.class.getName()));
        ProcessBuilder builder = new ProcessBuilder("sh", "-c", "postage() { " + postage + " \"$@\"; }; " + command)
                .directory(folder.toFile())
                .redirectErrorStream(true);
        builder.environment().putAll(variables);
        builder.environment().put("JDK_JAVA_OPTIONS", String.join(" ", CommandLineProcess.FLAGS));
        builder.environment().remove("GITHUB_STEP_SUMMARY");
        Process shell = builder.start();
        String printed = new String(shell.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(shell.waitFor()).as(printed).isEqualTo(3);
        return printed;
    }

    @Test
    void compilesAndPreparesForEachReleaseOfAHistory() throws Exception {
        CommandLineRun run = run(
                "upgrade",
                "--history",
                "--at",
                "1,10,20",
                "--delivery",
                PROGRAM + "#write",
                "--prepare",
                "cp '" + SOURCE + "' . && echo {version} >> prepared",
                "--sources",
                "YamlProgram.java",
                "--chart",
                "chart.svg",
                "org.yaml:snakeyaml",
                "2.1,2.2",
                "--",
                PROGRAM,
                "{n}");
        assertThat(run.ends(0).out())
                .contains("\n2.1 ")
                .contains("\n2.2 ")
                .contains("one JVM")
                .doesNotContain("exact");
        assertThat(folder.resolve("prepared")).hasContent("2.1\n2.2\n");
        assertThat(folder.resolve("chart.svg")).content().contains(">2.1</text>");
    }

    @Test
    void exitsWith4IfOnlyPartOfTheWorkWasCounted() throws Exception {
        Files.writeString(folder.resolve("Relay.java"), """
                public class Relay {
                    static int queued;
                    static Object kept;
                    static void handle() { queued += 1000; }
                    public static void main(String[] n) {
                        for (int i = Integer.parseInt(n[0]); i > 0; i--) handle();
                        while (queued-- > 0) kept = new int[1];
                    }
                }
                """);
        String command =
                "upgrade --at 4,8 --delivery Relay#handle --sources Relay.java org.yaml:snakeyaml RELEASES -- Relay {n}";
        assertThat(run(command.replace("RELEASES", "2.1 2.2").split(" "))
                        .ends(4)
                        .err())
                .contains("only part of the work was counted");
        assertThat(run(command.replace("RELEASES", "--history 2.1").split(" "))
                        .ends(4)
                        .out())
                .contains("Work continues");
        // with these sizes, a history starts with a single JVM
        assertThat(run(command.replace("4,8", "1,10,20")
                                .replace("RELEASES", "--history 2.1")
                                .split(" "))
                        .ends(4)
                        .out())
                .contains("Work continues");
    }

    @Test
    void aHistoryPassesACostlyShutdownThatDoesNotGrowWithTheMessages() throws Exception {
        Files.writeString(folder.resolve("Closer.java"), """
                public class Closer {
                    static Object kept;
                    static void handle() { kept = new int[1]; }
                    public static void main(String[] n) {
                        for (int i = Integer.parseInt(n[0]); i > 0; i--) handle();
                        for (int i = 0; i < 10_000; i++) kept = new int[1];
                    }
                }
                """);
        String command = "upgrade --history --at 1,10,20 --delivery Closer#handle --sources Closer.java"
                + " org.yaml:snakeyaml 2.1 -- Closer {n}";

        assertThat(run(command.split(" ")).ends(0).out()).contains("one JVM");
    }

    @Test
    void saysWhatCannotBeCompared() throws Exception {
        assertThat(upgrade("org.yaml:snakeyaml", "2.1", "99.9").ends(1).err())
                .contains("cannot find org.yaml:snakeyaml 99.9 in your Maven repositories");
        Files.createFile(folder.resolve("snakeyaml-2.0.jar"));
        CommandLineRun twice = run(
                "upgrade",
                "org.yaml:snakeyaml",
                "2.1",
                "2.2",
                "--",
                "-cp",
                CLASSES + ":snakeyaml-2.0.jar",
                PROGRAM,
                "{n}");
        assertThat(twice.ends(1).err()).contains("'snakeyaml-2.0.jar' is on the program's class path");
    }

    @Test
    void saysWhichRepositoryDoesNotAnswer() throws Exception {
        HttpServer repository = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        repository.createContext("/", exchange -> {
            exchange.sendResponseHeaders(503, -1);
            exchange.close();
        });
        repository.start();
        try {
            String settings = "<settings><localRepository>" + folder.resolve("local")
                    + "</localRepository><mirrors><mirror><id>company</id><mirrorOf>*</mirrorOf><url>http://127.0.0.1:"
                    + repository.getAddress().getPort() + "</url></mirror></mirrors></settings>";
            Path home = Files.createDirectories(folder.resolve(Path.of("home", ".m2")));
            Files.writeString(home.resolve("settings.xml"), settings);
            CommandLineProcess run = CommandLineProcess.start(
                    folder,
                    List.of(),
                    Map.of(
                            "MAVEN_OPTS",
                            String.join(" ", CommandLineProcess.FLAGS) + " -Duser.home=" + home.getParent()),
                    "upgrade",
                    "org.yaml:snakeyaml",
                    "2.1",
                    "2.2",
                    "--",
                    "-cp",
                    CLASSES,
                    PROGRAM,
                    "{n}");
            assertThat(run.ends(1).err())
                    .contains("cannot resolve")
                    .contains("503")
                    .hasLineCount(2);
        } finally {
            repository.stop(0);
        }
    }
}
