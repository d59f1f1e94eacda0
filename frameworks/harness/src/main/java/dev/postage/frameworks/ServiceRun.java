package dev.postage.frameworks;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.agent.counts.CountsReader;
import dev.postage.agent.counts.PointCounts;
import dev.postage.agent.counts.RawCounts;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Runs a program with the agent, as a user would. The program starts a server, sends it requests, and exits. */
public final class ServiceRun {

    private static final Path AGENT = Path.of(URI.create(CountsReader.class
            .getProtectionDomain()
            .getCodeSource()
            .getLocation()
            .toString()));

    /** Instrumenting the JDK and the libraries takes longer than most programs run, so a module's tests share them. */
    private static final Path CLASS_CACHE = Path.of("target", "class-cache").toAbsolutePath();

    private final List<String> program = new ArrayList<>();
    private final List<String> flags = new ArrayList<>(List.of("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC"));
    private final List<String> options = new ArrayList<>(List.of("metrics=calls(" + Work.class.getName() + "#work)"));
    private final List<String> classPath =
            new ArrayList<>(List.of(System.getProperty("java.class.path").split(File.pathSeparator, -1)));
    private int jdk = Integer.getInteger("jdk", Runtime.version().feature());

    /** The program gets the test's class path. */
    public ServiceRun(Class<?> main, String... arguments) {
        program.add(main.getName());
        program.addAll(List.of(arguments));
        // otherwise the program's clients and drivers would get rows as the handlers of an unknown framework
        options.add("own=" + Launcher.class.getName());
    }

    /** Adds an agent option, such as {@code tree=on}. */
    public ServiceRun option(String option) {
        options.add(option);
        return this;
    }

    /** Adds a JVM flag. */
    public ServiceRun flag(String flag) {
        flags.add(flag);
        return this;
    }

    /** Uses that release of the JDK. If it is missing, the test is skipped, or fails if {@code CI=true}. */
    public ServiceRun onJdk(int release) {
        jdk = release;
        return this;
    }

    /** Puts a folder's jars first on the class path, to try another version of a library. */
    public ServiceRun withJars(Path folder) {
        assertThat(folder).isNotEmptyDirectory();
        classPath.add(0, folder.toAbsolutePath() + File.separator + "*");
        return this;
    }

    /** Replaces all libraries, to try other versions of them. The test's own classes and the harness come after these. */
    public ServiceRun withLibraries(List<String> libraries) {
        classPath.removeIf(
                entry -> entry.endsWith(".jar") && !new File(entry).getName().startsWith("postage-"));
        classPath.addAll(0, libraries);
        return this;
    }

    /** Leaves out the jars whose names begin like this. */
    public ServiceRun withoutJars(String prefix) {
        classPath.removeIf(entry -> new File(entry).getName().startsWith(prefix));
        return this;
    }

    /**
     * Moves a package, in the program and in the jars whose names begin with one of the prefixes, so that the program uses a shaded copy of them.
     *
     * @param folder receives the new jars
     */
    public ServiceRun relocating(String from, String to, Path folder, String... prefixes) throws IOException {
        assertThat(classPath).anyMatch(entry -> new File(entry).getName().startsWith(prefixes[0]));
        for (int i = 0; i < classPath.size(); i++) {
            Path entry = Path.of(classPath.get(i));
            if (entry.endsWith("test-classes")
                    || Stream.of(prefixes).anyMatch(entry.getFileName().toString()::startsWith)) {
                Path jar = folder.resolve(i + ".jar");
                new Relocation(from, to).copy(entry, jar);
                classPath.set(i, jar.toString());
            }
        }
        return this;
    }

    /** Runs the program in a folder, and returns its rows by name. */
    public Map<String, Row> rows(Path folder) throws IOException, InterruptedException {
        return rows(counts(folder));
    }

    /** The rows by name. Tests and listeners are named after their methods, without the class. */
    public static Map<String, Row> rows(RawCounts counts) {
        return new TreeMap<>(counts.points().stream().collect(Collectors.toMap(PointCounts::sourceName, Row::of)));
    }

    /** Runs the program in a folder, and asserts that it succeeds and that the agent could count everything. */
    public RawCounts counts(Path folder) throws IOException, InterruptedException {
        Path out = folder.resolve("service.counts");
        Path log = folder.resolve("service.log");
        Process process = new ProcessBuilder(command(out))
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        try {
            boolean succeeded = new ServiceEnd(process, out).await();
            assertThat(succeeded)
                    .withFailMessage("The program failed or hung:%n%s", Files.readString(log))
                    .isTrue();
        } finally {
            process.destroyForcibly();
        }
        RawCounts counts = CountsReader.read(out);
        assertThat(counts.fingerprint().get("program.libraryWarnings")).isNull();
        // the proxy of Lettuce's commands has an initialiser that is too large to instrument, but no request runs it
        assertThat(counts.coverage().failed())
                .allMatch(code -> code.className().matches(".*\\$Proxy\\d+#<clinit>\\(\\)V"));
        return counts;
    }

    private List<String> command(Path out) throws IOException {
        List<String> command =
                new ArrayList<>(List.of(Jdks.home(jdk).resolve("bin/java").toString()));
        command.addAll(flags);
        command.add("-Djava.io.tmpdir=" + out.getParent());
        command.add("-javaagent:%s=out=%s,woven=%s,%s"
                .formatted(AGENT, out, Files.createDirectories(CLASS_CACHE), String.join(",", options)));
        command.addAll(List.of("-cp", String.join(File.pathSeparator, classPath), Launcher.class.getName()));
        command.addAll(program);
        return command;
    }
}
