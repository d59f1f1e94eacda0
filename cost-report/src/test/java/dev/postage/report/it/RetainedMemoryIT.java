package dev.postage.report.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.agent.counts.LiveMemory;
import dev.postage.report.cost.Cost;
import dev.postage.report.launch.TestedJava;
import dev.postage.report.launch.programs.Hoard;
import dev.postage.report.launch.programs.WeaklyCached;
import dev.postage.report.runs.Counts;
import dev.postage.report.runs.Items;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Retained memory equals what {@code jcmd} finds in the same program without the agent. */
@Tag("ci")
@Tag("each-jdk")
final class RetainedMemoryIT {
    private static final String CLASSES =
            Path.of("target", "test-classes").toAbsolutePath().toString();
    private static final String HOARD = Hoard.class.getName();
    private static final Pattern ROW = Pattern.compile("(?m)^ *\\d+: +(\\d+) +(\\d+) +(\\S+)");
    private static final int OBJECTS = 1;
    private static final int BYTES = 2;

    @TempDir
    private Path folder;

    @Test
    void equalsTheClassHistogramsOfTwoPlainRuns() throws IOException {
        Cost cost = measure();
        String smaller = histogram(100);
        String larger = histogram(200);
        Map<String, Long> objects = growth(smaller, larger, OBJECTS);
        Map<String, Long> bytes = growth(smaller, larger, BYTES);
        // the node, and the buffer with its cleaner
        objects.values().removeIf(more -> more < 100);
        bytes.keySet().removeIf(type -> !objects.containsKey(type) && !type.equals("short[]"));

        Counts steady = cost.figures().steady();
        assertThat(objects).containsEntry(Hoard.Node.class.getName(), 100L).hasSize(4);
        assertThat(bytes).containsEntry("short[]", 800L);
        assertThat(Items.of(steady, LiveMemory.OBJECTS)).isEqualTo(objects);
        assertThat(Items.of(steady, LiveMemory.BYTES)).isEqualTo(bytes);
        assertThat(steady.extra(LiveMemory.OBJECTS)).isEqualTo(400);
        assertThat(steady.extra(LiveMemory.DIRECT)).isEqualTo(102_400);
        assertThat(steady.extra("bytes.direct"))
                .isEqualTo(102_400)
                .isEqualTo(directBytes(larger) - directBytes(smaller));
        assertThat(cost.runs().cold().live()).isEmpty();
    }

    @Test
    void leavesOutTheStaleEntriesOfWeakMapsAndThreadLocalVariables() throws IOException {
        String program = WeaklyCached.class.getName();
        List<String> words = List.of(
                "--at=1,200,400",
                "--varies",
                "--delivery=" + program + "#handle",
                "--java=" + TestedJava.home(),
                "--",
                "-cp",
                CLASSES,
                program,
                "{n}",
                "leak");

        Cost cost = Measurement.of(folder, words).ends(0).cost();

        assertThat(Items.of(cost.figures().steady(), LiveMemory.BYTES)).isEqualTo(Map.of(program + "$Kept", 3_200L));
        assertThat(cost.runs().upper().live().orElseThrow().types())
                .extracting(LiveMemory.Type::name)
                .contains(LiveMemory.STALE);
    }

    private Cost measure() throws IOException {
        List<String> words = List.of(
                "--at=1,100,200",
                "--varies",
                "--java=" + TestedJava.home(),
                "--delivery=" + HOARD + "#handle",
                "--",
                "-cp",
                CLASSES,
                HOARD,
                "{n}");
        return Measurement.of(folder, words).ends(0).cost();
    }

    private static String histogram(int messages) throws IOException {
        String java = TestedJava.home().resolve("bin/java").toString();
        Process plain = new ProcessBuilder(
                        java, "-XX:+UseSerialGC", "-Xmx1g", "-cp", CLASSES, HOARD, Integer.toString(messages), "jcmd")
                .redirectErrorStream(true)
                .start();
        return new String(plain.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }

    private static long directBytes(String output) {
        return Long.parseLong(output.replaceFirst("(?s).*direct buffers: (\\d+).*", "$1"));
    }

    private static Map<String, Long> growth(String smaller, String larger, int column) {
        Map<String, Long> growth = new TreeMap<>();
        add(larger, column, 1, growth);
        add(smaller, column, -1, growth);
        return growth;
    }

    private static void add(String histogram, int column, int sign, Map<String, Long> sums) {
        for (Matcher row = ROW.matcher(histogram); row.find(); ) {
            String type = row.group(3).equals("[S") ? "short[]" : row.group(3);
            sums.merge(type, sign * Long.parseLong(row.group(column)), Long::sum);
        }
    }
}
