package dev.postage.report.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.document.ReportDocument;
import dev.postage.report.result.Measured;
import dev.postage.report.sample.Sources;
import java.io.File;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.spi.ToolProvider;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A first measurement of a program that has every kind of waste, next to similar lines that are fine. */
@Tag("ci")
final class WasteIT {
    @TempDir
    private Path folder;

    @Tag("each-jdk")
    @Test
    void advisesOnTheWastefulLinesOnly() throws Exception {
        String source = Files.readString(Path.of("src/test/resources/lines/Wasteful.java.txt"));

        String out = count(source).ends(0).out();

        Measured result = ReportDocument.read(Files.readString(folder.resolve("out.json")))
                .result()
                .measured()
                .get(0);
        assertThat(result.sourceLines().orElseThrow().advice())
                .map(waste -> waste.line().line() + " " + waste.rule())
                .containsExactlyInAnyOrderElementsOf(marked(source));
        assertThat(result.sourceLines().orElseThrow().advice())
                .map(waste -> waste.remedy())
                .containsOnlyOnce(
                        "If no caller relies on it, return a value instead.",
                        "If its settings never vary, configure the factory once for each thread.",
                        "Test for this case first, and keep the catch.");
        assertThat(result.sourceLines().orElseThrow().advice())
                .map(waste -> waste.problem())
                .contains("Throws and catches NumberFormatException, 4 times per message");
        assertThat(out)
                .containsOnlyOnce("What one message costs")
                .contains(
                        "Builds an ObjectMapper for each message.",
                        "Waits for a peer in the loop around Wasteful.java:66, 4 times per message.");
        assertThat(out.lines()).hasSizeLessThanOrEqualTo(35);
    }

    @Test
    void followsTheCostIntoALibraryAndTakesNoClassForAnotherOfItsName() throws Exception {
        Path library = Sources.compile(folder.resolve("library"), jackson(), Map.of("Metrics", """
            package lib.metrics;
                public class Metrics {
                private final tools.jackson.databind.ObjectMapper mapper = new tools.jackson.databind.ObjectMapper();
                public int count = 7;
                public String serialize() throws Exception { return mapper.writeValueAsString(this); }
            }
            """));
        assertThat(ToolProvider.findFirst("jar")
                        .orElseThrow()
                        .run(
                                System.out,
                                System.err,
                                "cf",
                                folder.resolve("metrics-1.jar").toString(),
                                "-C",
                                library.toString(),
                                "."))
                .isZero();
        String classPath = String.join(
                File.pathSeparator, "classes", folder.resolve("metrics-1.jar").toString(), jackson());
        Sources.compile(folder.resolve("classes"), classPath, Map.of("Main", """
            public class Main {
                public static void main(String[] args) throws Exception {
                    for (int i = Integer.parseInt(args[0]); i > 0; i--) {
                        var metrics = new lib.metrics.Metrics(); // postage:ignroe
                        metrics.serialize();
                        new CsvMapper();
                    }
                }
            }
            class CsvMapper { CsvMapper() { String.format("%d rows", 7); } }
            """));

        String out = CommandLineRun.of(folder, "count", "--at", "1,20,40", "--", "-cp", classPath, "Main", "{n}")
                .ends(0)
                .out();

        assertThat(out)
                .containsPattern(
                        "Main.java:4\\).*\\s+Metrics.<init> \\(metrics-1.jar\\) repeatedly builds an ObjectMapper.")
                .containsPattern("Saves at least [5-9]\\d % of the instructions")
                .containsPattern("Main.java:5\\).*\\s+Most of that is in \\S+ \\(jackson-databind")
                .containsPattern("mark\\s+at\\s+Main.java:4\\s+has\\s+no\\s+effect")
                .containsOnlyOnce("Saves");
    }

    private static String jackson() {
        return Stream.of(System.getProperty("java.class.path").split(File.pathSeparator, -1))
                .filter(jar -> jar.contains("jackson-"))
                .collect(Collectors.joining(File.pathSeparator));
    }

    private static List<String> marked(String source) {
        List<String> lines = source.lines().toList();
        return IntStream.range(0, lines.size())
                .filter(i -> lines.get(i).matches(".*// [a-z-]+"))
                .mapToObj(i -> (i + 1) + lines.get(i).replaceFirst(".*//", ""))
                .toList();
    }

    private CommandLineRun count(String source) throws IOException {
        String jackson = jackson();
        Sources.compile(folder.resolve("classes"), jackson, Map.of("Wasteful", source));
        try (ServerSocket server = new ServerSocket(0, 0, InetAddress.getLoopbackAddress())) {
            new Thread(() -> echo(server)).start();
            String options =
                    "count --at 1,20,40 --delivery Wasteful#handle --no-advice Wasteful#silenced --json out.json -- -cp";
            return CommandLineRun.of(
                    folder,
                    Stream.concat(
                                    Stream.of(options.split(" ", -1)),
                                    Stream.of(
                                            "classes" + File.pathSeparator + jackson,
                                            "Wasteful",
                                            "{n}",
                                            Integer.toString(server.getLocalPort())))
                            .toArray(String[]::new));
        }
    }

    private static void echo(ServerSocket server) {
        while (!server.isClosed()) {
            try (Socket client = server.accept()) {
                client.getInputStream().transferTo(client.getOutputStream());
            } catch (IOException e) {
                // a measured JVM has ended, or the test has closed the server
            }
        }
    }
}
