package dev.postage.report.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.document.DocumentException;
import dev.postage.report.document.ReportDocument;
import dev.postage.report.launch.TestedJava;
import dev.postage.report.result.Result;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import javax.tools.ToolProvider;

/** A folder in which {@code shop.Bench} is compiled with a real release of JMH. */
record JmhProject(Path folder, String release) {
    static final String OLDEST = "1.23";
    static final String NEWEST = "1.37";

    /** The source of {@code shop.Bench}, whose members start in line 5. */
    static String source(String members) {
        return """
                package shop;
                import org.openjdk.jmh.annotations.*;
                import org.openjdk.jmh.infra.Blackhole;
                @State(Scope.Thread) public class Bench extends Base {
                %s}
                """.formatted(members);
    }

    /** Compiles the class with these members, and its superclass with those. */
    void compile(String members, String inherited) throws IOException {
        Path bench = Files.writeString(folder.resolve("Bench.java"), source(members));
        Path base = Files.writeString(
                folder.resolve("Base.java"), "package shop; public abstract class Base {" + inherited + "}");
        String classes = Files.createDirectories(folder.resolve("classes")).toString();
        // the processor would add to an existing list
        Files.deleteIfExists(folder.resolve("classes/META-INF/BenchmarkList"));
        ByteArrayOutputStream errors = new ByteArrayOutputStream();
        String compilePath = jars() + File.pathSeparator + jar("jmh-generator-annprocess-" + release);
        int exitCode = ToolProvider.getSystemJavaCompiler()
                .run(
                        null,
                        errors,
                        errors,
                        "-g",
                        "--release="
                                + Math.min(
                                        TestedJava.release(), Runtime.version().feature()),
                        "-cp",
                        compilePath,
                        "-processor",
                        "org.openjdk.jmh.generators.BenchmarkProcessor",
                        "-d",
                        classes,
                        bench.toString(),
                        base.toString());
        assertThat(exitCode).as(() -> errors.toString(StandardCharsets.UTF_8)).isZero();
    }

    /**
     * Runs Postage on JMH's main class.
     *
     * @param command the words before {@code --}, separated by spaces
     */
    CommandLineRun run(String command, String... jmhArguments) throws IOException {
        List<String> words = new ArrayList<>(List.of(command.split(" ")));
        words.addAll(List.of("--", "-cp", "classes" + File.pathSeparator + jars(), "org.openjdk.jmh.Main"));
        words.addAll(List.of(jmhArguments));
        return CommandLineRun.of(folder, words.toArray(String[]::new));
    }

    /** The result that {@code --json out.json} has written. */
    Result result() throws IOException, DocumentException {
        return ReportDocument.read(Files.readString(folder.resolve("out.json"))).result();
    }

    /** What an operation of each benchmark in that result costs. */
    List<String> rows() throws IOException, DocumentException {
        return result().measured().stream()
                .map(row -> "%s: %d operations, %s objects, %s bytes"
                        .formatted(
                                row.name(),
                                row.messages(),
                                (double) row.steady().blocks().difference() / row.messages(),
                                (double) row.steady().bytes().difference() / row.messages()))
                .toList();
    }

    /** The class path of JMH and its libraries. */
    String jars() {
        return String.join(
                File.pathSeparator, jar("jmh-core-" + release), jar("jopt-simple-5.0.4"), jar("commons-math3-3.6.1"));
    }

    static String jar(String name) {
        return Path.of("target", "jmh", name + ".jar").toAbsolutePath().toString();
    }
}
