package dev.postage.report.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.cli.TestConsole;
import dev.postage.report.launch.TestedJava;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A small project in a Git repository, for comparing its commits with a real build. Each module has a till and a test of it. */
record ShopProject(Path folder) {
    static final int FEW = 10;
    static final int MANY = 1_000_000;

    /**
     * A build tool runs for seconds, and spends much of that time loading its own classes. Maven's prefix filter may
     * ask the remote repository for its list in every build.
     */
    static final String BUILD_JVM = "-XX:TieredStopAtLevel=1 -XX:+UseSerialGC -XX:MetaspaceSize=512m"
            + " -XX:+UnlockDiagnosticVMOptions -XX:-BytecodeVerificationRemote"
            + " -Daether.remoteRepositoryFilter.prefixes=false";

    private static final String COMMIT = "git -c user.name=Ann -c user.email=ann@acme.example commit -qm";

    private static final String POM = """
            <project>
              <modelVersion>4.0.0</modelVersion>
              <groupId>com.acme</groupId><artifactId>shop</artifactId><version>1</version>
              <properties>
                <maven.compiler.source>17</maven.compiler.source><maven.compiler.target>17</maven.compiler.target>
                <maven.compiler.proc>full</maven.compiler.proc>
              </properties>
              <dependencies><dependency>
                <groupId>junit</groupId><artifactId>junit</artifactId><version>4.13.2</version>
              </dependency></dependencies>
              <build><plugins><plugin>
                <artifactId>maven-surefire-plugin</artifactId><version>3.5.4</version>
                <configuration><argLine>-XX:TieredStopAtLevel=1</argLine>%s</configuration>
              </plugin></plugins></build>
            </project>
            """;
    private static final String GRADLE = """
            apply plugin: 'java'
            repositories { mavenLocal(); mavenCentral() }
            dependencies { implementation 'junit:junit:4.13.2' }
            test.jvmArgs '-XX:TieredStopAtLevel=1'
            """;

    /** A JDK that is too old for the agent. */
    static Path java11() {
        assertThat(System.getenv("JAVA11_HOME"))
                .as("JAVA11_HOME, which .ci/run sets")
                .isNotNull();
        return Path.of(System.getenv("JAVA11_HOME"));
    }

    void write(String name, String text) throws IOException {
        Path file = folder.resolve("shop").resolve(name);
        Files.createDirectories(file.getParent());
        Files.writeString(file, text);
    }

    /**
     * Writes a build of one module with JUnit 4. The settings go into Surefire's configuration, or at the end of
     * Gradle's script.
     */
    void build(boolean maven, String settings) throws IOException {
        if (maven) {
            write("pom.xml", POM.formatted(settings));
            write(".mvn/jvm.config", BUILD_JVM);
        } else {
            write("settings.gradle", "");
            write("build.gradle", GRADLE + settings);
            write("gradle.properties", "org.gradle.jvmargs=" + BUILD_JVM);
        }
    }

    /** Adds libraries to the Maven build, each as {@code GROUP:ARTIFACT:VERSION}. */
    void dependOn(String... libraries) throws IOException {
        for (String library : libraries) {
            addToPom("</dependencies>", MavenShop.dependency(library));
        }
    }

    /** Inserts XML before a closing tag of the POM. */
    void addToPom(String tag, String xml) throws IOException {
        write("pom.xml", Files.readString(folder.resolve("shop/pom.xml")).replace(tag, xml + tag));
    }

    /** Writes the module's main code, which allocates this many arrays. */
    void till(String module, int items) throws IOException {
        write(module + "/src/main/java/" + module + "/Till.java", """
                package %s;
                public class Till {
                    static Object kept;
                    public static void add() { for (int i = 0; i < %d; i++) kept = new int[4]; }
                }
                """.formatted(module, items));
    }

    /** Writes a JUnit 4 class with one test. */
    void test(String module, String sourceSet, String name, String body) throws IOException {
        write(module + "/src/" + sourceSet + "/java/" + module + "/" + name + ".java", """
                package %s;
                public class %s {
                    static final boolean COUNTED = ClassLoader.getSystemResource("dev/postage/agent/CostAgent.class") != null;
                    @org.junit.Test public void adds() throws Exception { %s }
                }
                """.formatted(
                        module, name, body));
    }

    void commit() throws Exception {
        sh("git init -q -b main && git add . && " + COMMIT + " Start");
    }

    /** Commits nothing but a message, on a branch. */
    void commitOnBranch(String message) throws Exception {
        sh("git checkout -qB topic && " + COMMIT + " '" + message + "' --allow-empty");
    }

    void sh(String script) throws Exception {
        Process git = new ProcessBuilder("sh", "-c", script)
                .directory(folder.resolve("shop").toFile())
                .start();
        assertThat(git.waitFor()).isZero();
    }

    /** Compares the working tree with its commit, from one of its folders. */
    CommandLineRun compareIn(String place, String... arguments) throws IOException {
        return compare(cache(), place, arguments);
    }

    /** The details of the latest comparison in one of its folders. */
    String detailsIn(String place) throws IOException {
        return run(cache(), place, "report", "--details").out();
    }

    /** Runs a comparison that must reuse the base's counts, and report the same as it does without a cache. */
    CommandLineRun compareWithCachedBase(String place, String... arguments) throws IOException {
        CommandLineRun run = compareIn(place, arguments);
        assertThat(run.err()).contains("reusing the counts of main");
        assertThat(report(run))
                .isEqualTo(report(compare("off", place, arguments).ends(run.exitCode())));
        return run;
    }

    private static String report(CommandLineRun run) {
        // only a cache can keep the result for its details
        return run.out()
                .replaceAll("For details, .*", "")
                .replaceAll("\\s+", " ")
                .replaceAll("\\S+\\.log", "LOG");
    }

    /** Compares once, with this value of {@code POSTAGE_CACHE}. */
    CommandLineRun compare(String cache, String place, String... arguments) throws IOException {
        return run(
                cache,
                place,
                Stream.concat(Stream.of("compare", "main"), Stream.of(arguments))
                        .toArray(String[]::new));
    }

    /** Runs any command in the project's folder. */
    CommandLineRun postage(String... command) throws IOException {
        return run(cache(), "", command);
    }

    /** The project's own value of {@code POSTAGE_CACHE}. */
    String cache() {
        return folder.resolve("cache").toString();
    }

    /** The same with the classes of earlier tests in it, for a command in a process of its own. */
    String warmCache() throws IOException {
        classesIn(cache()).seed();
        return cache();
    }

    private SharedClassCache classesIn(String cache) throws IOException {
        return new SharedClassCache(cache, folder.toRealPath().resolve("shop"));
    }

    private CommandLineRun run(String cache, String place, String... command) throws IOException {
        Map<String, String> variables = new HashMap<>(System.getenv());
        CommandLineRun.leaveBuildServer(variables);
        variables.put("JAVA_HOME", TestedJava.home().toString());
        variables.put("POSTAGE_CACHE", cache);
        variables.remove("GITHUB_STEP_SUMMARY");
        TestConsole console = new TestConsole(folder.resolve("shop").resolve(place), variables);
        SharedClassCache classes = classesIn(cache);
        classes.seed();
        int exitCode = CommandLineRun.of(folder, Map.of(), _ -> console.execute(command))
                .exitCode();
        classes.publish();
        return new CommandLineRun(exitCode, console.out(), console.err());
    }

    /** The content of the log that a message names. */
    static String logNamedIn(String message) throws IOException {
        Matcher named = Pattern.compile("The log is\\s+(\\S+\\.log)").matcher(message);
        assertThat(named.find()).as(message).isTrue();
        return Files.readString(Path.of(named.group(1)));
    }
}
