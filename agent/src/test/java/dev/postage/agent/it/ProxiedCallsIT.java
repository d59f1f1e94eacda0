package dev.postage.agent.it;

import static dev.postage.agent.counts.Mark.Kind.EXIT;
import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.agent.counts.CountsReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import net.bytebuddy.ByteBuddy;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code calls} with Spring, Mockito and Kotlin, all in one JVM that keeps its intrinsics, as a user's test JVM does. */
@Tag("ci")
class ProxiedCallsIT {
    private static final String PROGRAM = "dev.postage.agent.traces.ProxiedCallsProgram";
    private static final String KOTLIN = "dev.postage.agent.traces.SuspendCallsProgram";
    private static final String ORDERS = "calls(" + PROGRAM + ".Orders#place)";
    private static final String MAIL = "calls(" + PROGRAM + ".Mail#send)";
    private static final String CONNECT = "calls(" + PROGRAM + ".Smtp#connect)";
    private static final String AUDIT = "calls(" + PROGRAM + ".Audit#audit)";
    private static final String QUOTES = "calls(" + KOTLIN + ".Quotes#fetch)";
    private static final String SECRET = "calls(" + KOTLIN + ".Remote#secret)";
    private static final String MAX = "calls(java.lang.Math#max)";
    private static final String IN_OTHER_LOADER = "calls(plugin.NeverLoaded#toString)";

    private static MetricTotals totals;

    @BeforeAll
    static void count(@TempDir Path folder) throws IOException {
        Path out = folder.resolve("run.counts");
        List<String> options = new ArrayList<>(List.of("out=" + out, "exclude=*$Excluded"));
        List.of(ORDERS, MAIL, CONNECT, AUDIT, QUOTES, SECRET, MAX, IN_OTHER_LOADER)
                .forEach(label -> options.add("metrics=" + label));

        List<String> command = List.of(
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-javaagent:" + ChildRun.AGENT + "=" + String.join(",", options),
                "-cp",
                System.getProperty("java.class.path"),
                PROGRAM,
                plugIn(folder).toString());
        ChildJvm.Ended ended = ChildJvm.run(TestJdk.tested(), command, folder);
        assertThat(ended.exitCode()).as(ended.err()).isZero();
        totals = new MetricTotals(CountsReader.read(out));
    }

    private static Path plugIn(Path folder) throws IOException {
        Path jar = folder.resolve("plug-in.jar");
        try (JarOutputStream out = new JarOutputStream(Files.newOutputStream(jar))) {
            for (String name : List.of("plugin.Loaded", "plugin.NeverLoaded")) {
                out.putNextEntry(new JarEntry(name.replace('.', '/') + ".class"));
                out.write(
                        new ByteBuddy().subclass(Object.class).name(name).make().getBytes());
            }
        }
        return jar;
    }

    @Test
    void countsACallThroughASpringProxyOnce() {
        assertThat(totals.total(ORDERS, EXIT)).isEqualTo(3);
        assertThat(totals.byMethod(ORDERS, EXIT))
                .containsEntry("Proxy#place", 1L)
                .doesNotContainKey("OrderService#place");
    }

    @Test
    void countsCallsOfMocksAndSpiesOnce() {
        assertThat(totals.total(MAIL, EXIT)).isEqualTo(4);
        assertThat(totals.byMethod(MAIL, EXIT))
                .containsEntry("MockMethodAdvice#handle", 2L)
                .containsEntry("Smtp#send", 1L);
        assertThat(totals.byMethod(CONNECT, EXIT))
                .isEqualTo(Map.of("MockMethodAdvice#handleStatic", 1L, "Smtp#connect", 1L));
    }

    @Test
    void doesNotCountTheResumptionsOfASuspendFunction() {
        assertThat(totals.byMethod(QUOTES, EXIT))
                .isEqualTo(Map.of("Remote#fetch", 2L, "Refreshed#fetch", 1L, "Cached#fetch", 1L));
        assertThat(totals.total(SECRET, EXIT)).isEqualTo(4);
    }

    @Test
    void findsAClassThatOnlyAnotherLoaderCanSee() {
        assertThat(totals.total(IN_OTHER_LOADER, EXIT)).isZero();
    }

    @Test
    void refusesIfAnImplementationIsExcluded() {
        assertThat(totals.problem(AUDIT))
                .isEqualTo("Calls of " + PROGRAM
                        + "$Excluded#audit cannot be counted, because its class is excluded or could"
                        + " not be instrumented. Include the class, or name another method.");
    }

    @Test
    void refusesAMethodThatTheJitMayReplace() {
        assertThat(totals.problem(MAX))
                .isEqualTo(
                        "Calls of java.lang.Math#max cannot be counted, because the JVM may run its own code in place of it."
                                + " Name a method that calls it.");
    }
}
