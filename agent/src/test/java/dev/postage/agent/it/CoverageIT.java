package dev.postage.agent.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.agent.counts.CodeCounts;
import dev.postage.agent.counts.CountsReader;
import dev.postage.agent.counts.Mark;
import dev.postage.agent.counts.MethodCounts;
import dev.postage.agent.counts.MethodName;
import dev.postage.agent.counts.PathCounts;
import dev.postage.agent.counts.PointCounts;
import dev.postage.agent.counts.RawCounts;
import java.io.DataInputStream;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.spi.ToolProvider;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** In a test JVM, JaCoCo and this agent each report what they would report alone. */
@Tag("ci")
class CoverageIT {
    /** JaCoCo uses up identity hash codes, so they are all made the same. */
    private static final List<String> FLAGS = List.of(
            "-XX:+UnlockExperimentalVMOptions",
            "-XX:hashCode=2",
            "-XX:TieredStopAtLevel=1",
            "-XX:+UseSerialGC",
            "-XX:MetaspaceSize=512m",
            "-Djdk.attach.allowAttachSelf=true");

    private static final int SESSION = 0x10;
    private static final int CLASS = 0x11;

    @TempDir
    private Path folder;

    @ParameterizedTest(name = "Java {0}, {1}, Mockito: {2}")
    @CsvSource({"8, methods=lines, attached", "17, methods=on, first", "11, 'tree=on,lines=covered.Rules', none"})
    void countsAndCoverageAreThoseOfEachAgentAlone(String release, String option, String mockito) throws IOException {
        compile("Rules.java", "classes", release);
        compile("RulesTest.java", "test-classes", release);
        // no test runs ByteBuddy, whose many classes take JaCoCo longer than all the rest
        String jacoco = OtherAgentKind.JACOCO.word(folder) + ",append=false,excludes=net.bytebuddy.*";
        String own = "-javaagent:%s=out=%s,%s,%s,test=@covered.RulesTest$Case"
                .formatted(ChildRun.AGENT, folder.resolve("run.counts"), GrowingCache.option(TestJdk.tested()), option);
        run(mockito, jacoco);
        Map<String, String> coverage = coverage();
        run(mockito, own);
        Map<String, Object> figures = figures();
        assertThat(coverage).containsKeys("covered/Rules", "covered/Rules$Both", "covered/Rules$Constants");
        assertThat(figures).containsKeys("branches", "reflects", "usesLibrary");

        for (List<String> agents : List.of(List.of(jacoco, own), List.of(own, jacoco))) {
            run(mockito, agents.toArray(String[]::new));
            assertThat(figures()).as("%s", agents).containsExactlyInAnyOrderEntriesOf(figures);
            assertThat(coverage()).as("%s", agents).isEqualTo(coverage);
        }
    }

    private void run(String mockito, String... agents) throws IOException {
        List<String> command = new ArrayList<>(FLAGS);
        if (mockito.equals("first")) {
            command.add(OtherAgentKind.MOCKITO.word(folder));
        }
        command.addAll(List.of(agents));
        command.addAll(List.of("-cp", classPath(), "covered.RulesTest"));
        if (!mockito.equals("none")) {
            command.add("mocks");
        }
        ChildJvm.Ended ended = ChildJvm.run(TestJdk.tested(), command, folder);
        assertThat(ended.exitCode()).as(ended.err()).isZero();
        assertThat(ended.out()).isEqualTo(mockito.equals("none") ? "" : "0 0");
    }

    private Map<String, Object> figures() throws IOException {
        RawCounts counts = CountsReader.read(folder.resolve("run.counts"));
        Map<String, Object> figures = new TreeMap<>(counts.fingerprint());
        for (int i = 0; i < counts.points().size(); i++) {
            PointCounts test = counts.points().get(i);
            CodeCounts.Point code = counts.code().orElseThrow().points().get(i);
            // one-time work depends on which classes of the JDK the agents have already used
            figures.put(
                    test.sourceName(),
                    List.of(
                            test.first().instructions() - code.firstOneTime().instructions(),
                            test.first().blocks() - code.firstOneTime().blocks(),
                            test.first().bytes() - code.firstOneTime().bytes()));
            figures.put(test.sourceName() + " uses", code.uses());
            code.inclusive().forEach(cost -> figures.put(test.sourceName() + " " + cost.method(), cost));
        }
        counts.paths().forEach(paths -> addPaths(counts, paths, figures));
        return figures;
    }

    private static void addPaths(RawCounts counts, PathCounts paths, Map<String, Object> figures) {
        String[] names = new String[paths.size()];
        for (int i = 0; i < names.length; i++) {
            MethodCounts own = paths.at(i, Mark.Kind.EXIT);
            String caller = paths.caller(i) < 0 ? "" : names[paths.caller(i)];
            MethodName method = own.method() < 0 ? null : counts.methods().get(own.method());
            boolean ofSample = method != null && method.className().equals("covered.Rules");
            names[i] = ofSample ? caller + method : caller;
            if (ofSample) {
                figures.merge(names[i], own.instructions(), (one, other) -> (Long) one + (Long) other);
            }
        }
    }

    /** The class ID and probes of the sample's and Jackson's classes, from JaCoCo's file. */
    private Map<String, String> coverage() throws IOException {
        Map<String, String> classes = new TreeMap<>();
        try (DataInputStream in = new DataInputStream(Files.newInputStream(folder.resolve("jacoco.exec")))) {
            in.skipNBytes(5);
            assertThat(in.read()).isEqualTo(SESSION);
            in.skipNBytes(in.readUnsignedShort() + 2L * Long.BYTES);
            while (in.read() == CLASS) {
                long id = in.readLong();
                String name = in.readUTF();
                int probes = 0;
                for (int shift = 0, octet = 0x80; octet >= 0x80; shift += 7) {
                    octet = in.read();
                    probes |= (octet & 0x7F) << shift;
                }
                classes.put(name, id + " " + HexFormat.of().formatHex(in.readNBytes((probes + 7) / 8)));
            }
        }
        classes.keySet().removeIf(name -> !name.startsWith("covered/") && !name.contains("/jackson/core/"));
        return classes;
    }

    private String classPath() {
        Stream<String> libraries = Stream.of(
                        System.getProperty("java.class.path").split(File.pathSeparator, -1))
                .filter(entry -> entry.matches(".*(jackson-core|mockito-core|byte-buddy|objenesis)[^/]*\\.jar"));
        return Stream.concat(Stream.of("test-classes", "classes").map(name -> folder.resolve(name) + ""), libraries)
                .collect(Collectors.joining(File.pathSeparator));
    }

    private void compile(String name, String into, String release) throws IOException {
        Path source = folder.resolve(name);
        try (InputStream text = CoverageIT.class.getResourceAsStream("covered/" + name)) {
            Files.copy(text, source);
        }
        String[] arguments = {
            "-proc:none", "-nowarn", "--release", release, "-cp", classPath(), "-d", folder + "/" + into, source + ""
        };
        assertThat(ToolProvider.findFirst("javac").orElseThrow().run(System.out, System.err, arguments))
                .isZero();
    }
}
