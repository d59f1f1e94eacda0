package dev.postage.agent.it;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/**
 * Each construct costs what the comment beside it says, or the file for this JDK, by the agent's count, interpreted and
 * compiled, and by the VM's own; {@code -Dgolden.refresh=true} writes them anew where the two counts agree. The VM is asked
 * where they were written for something else.
 */
@Tag("ci")
@Tag("each-jdk")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ConstructCostsIT {
    private static final String PACKAGE = "constructs";

    private final TestJdk jdk = TestJdk.tested();

    private RecordedAnswers kept;
    private ConstructRun run;
    private SteadyCosts oracle;

    @BeforeAll
    void countIndependently(@TempDir Path folder) throws IOException {
        Path classes = Files.createDirectory(folder.resolve("classes"));
        ConstructClasses.compile(jdk, classes);
        run = new ConstructRun(jdk, classes, folder);
        kept = RecordedAnswers.read(PACKAGE, jdk.feature());
        boolean hold = kept.holdFor(jdk.build(), run.state().digest()) && !RecordedAnswers.refreshing();
        oracle = hold
                ? new SteadyCosts(stated(), new TreeMap<>())
                : SteadyCosts.of(run.underOracle(), ConstructRun.TIMES);
    }

    @Test
    void costsTheSameEachTime() {
        assertThat(oracle.unsteady()).isEmpty();
    }

    /** First, because it instruments the classes and keeps them, which takes the interpreter ten times as long. */
    @Order(1)
    @Test
    void equalsTheIndependentCountWhenCompiled() throws IOException {
        assertEqual(Mode.FIRST_COMPILER);
    }

    @Test
    void equalsTheIndependentCountInTheInterpreter() throws IOException {
        assertEqual(Mode.INTERPRETER);
    }

    private void assertEqual(Mode mode) throws IOException {
        SteadyCosts agent = SteadyCosts.of(run.underAgent(mode), ConstructRun.TIMES);
        assertThat(agent.unsteady()).isEmpty();
        assertSame(agent.costs(), oracle.costs());
    }

    @Test
    void equalsWhatIsWrittenDown() throws IOException {
        if (RecordedAnswers.refreshing()) {
            boolean inComments = StatedCost.holds(jdk.feature());
            if (inComments) {
                ConstructComments.write(jdk.feature(), oracle.costs());
            }
            kept = new RecordedAnswers(
                    jdk.build(), run.state().digest(), inComments ? new TreeMap<>() : oracle.costs());
            kept.write(PACKAGE, jdk.feature());
        }
        // costs of library calls change with the JDK's version
        if (!kept.build().startsWith(jdk.version())) {
            throw TestJdk.missing(
                    "costs of constructs are recorded for JDK %s, found was %s".formatted(kept.build(), jdk.build()));
        }
        assertSame(oracle.costs(), stated());
    }

    private SortedMap<String, Cost> stated() throws IOException {
        if (!StatedCost.holds(jdk.feature())) {
            return kept.costs();
        }
        SortedMap<String, Cost> stated = new TreeMap<>();
        for (ConstructFile file : ConstructFile.of(jdk.feature())) {
            file.constructs()
                    .forEach(construct ->
                            stated.put(file.nameOf(construct), construct.cost().on(jdk.feature())));
        }
        return stated;
    }

    private static void assertSame(SortedMap<String, Cost> found, SortedMap<String, Cost> expected) {
        SortedMap<String, String> differences = new TreeMap<>();
        SortedMap<String, Cost> all = new TreeMap<>(found);
        all.putAll(expected);
        all.keySet().forEach(name -> {
            Optional<Cost> one = Optional.ofNullable(found.get(name));
            Optional<Cost> other = Optional.ofNullable(expected.get(name));
            if (!one.equals(other)) {
                differences.put(name, "found " + one + ", expected " + other);
            }
        });
        assertThat(differences).isEmpty();
    }
}
