package dev.postage.agent.it;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** What the independent count says of programs: the kept answers where they hold, else those of runs made here, each once. */
final class ProgramAnswers {
    private static final String PACKAGE = "programs";

    private final TestJdk jdk;
    private final Path folder;
    private final String fixed;
    private final SortedMap<String, Cost> kept;
    private final Map<Subject, OracleCounts> taken = new HashMap<>();

    /** @param folder for the files of its runs */
    ProgramAnswers(TestJdk jdk, Path folder) throws IOException {
        this.jdk = jdk;
        this.folder = folder;
        this.fixed = new CountedState(OracleRun.flags(jdk), files(jdk)).digest();
        RecordedAnswers found = RecordedAnswers.read(PACKAGE, jdk.feature());
        boolean hold = found.holdFor(jdk.build(), fixed) && !RecordedAnswers.refreshing();
        this.kept = hold ? found.costs() : new TreeMap<>();
        if (!hold) {
            System.out.println("The independent count runs: what is kept of it is not for " + jdk.build()
                    + " with these programs, flags and fixed classes");
        }
    }

    private static List<Path> files(TestJdk jdk) throws IOException {
        List<Path> files = new ArrayList<>(List.of(CountedState.fixedClasses(jdk)));
        for (String entry : ChildRun.programClassPath().split(File.pathSeparator, -1)) {
            Path path = Path.of(entry);
            files.add(Files.isDirectory(path) ? path.resolve("dev/postage/agent/programs") : path);
        }
        return files;
    }

    /** What units n + 1 to 2n took, with n as the subject has it. */
    Cost of(Subject subject) throws IOException {
        Cost cost = kept.get(subject.toString());
        return cost != null ? cost : counted(subject).between(subject.units(), 2 * subject.units());
    }

    /** The whole count, by method too; asserts that the next n units took the same. */
    OracleCounts counted(Subject subject) throws IOException {
        OracleCounts counts = taken.get(subject);
        if (counts == null) {
            counts = OracleRun.of(jdk, subject, Files.createTempDirectory(folder, "oracle"));
            assertSettled(counts, subject.units());
            taken.put(subject, counts);
            if (RecordedAnswers.refreshing() && taken.keySet().containsAll(Subject.all())) {
                keep();
            }
        }
        return counts;
    }

    /** Else a program would be unfit for the comparison, because its cost hangs on something outside it. */
    private static void assertSettled(OracleCounts oracle, int units) {
        assertThat(oracle.between(units, 2 * units)).isEqualTo(oracle.between(2 * units, 3 * units));
        assertThat(oracle.between(units, 2 * units).instructions()).isGreaterThan(1_000L * units);
    }

    private void keep() throws IOException {
        SortedMap<String, Cost> costs = new TreeMap<>();
        for (Subject subject : Subject.all()) {
            costs.put(subject.toString(), of(subject));
        }
        new RecordedAnswers(jdk.build(), fixed, costs).write(PACKAGE, jdk.feature());
    }
}
