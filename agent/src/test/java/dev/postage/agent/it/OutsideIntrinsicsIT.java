package dev.postage.agent.it;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** In the unit that leaves out intrinsics a count does not depend on what compilers have replaced, and when. */
@Tag("ci")
class OutsideIntrinsicsIT {
    private static final String PROGRAM = "dev.postage.agent.programs.IntrinsicsProgram";
    private static final int FIRST = 100;
    private static final int COLD = 200;
    private static final int WARM = 200_000;

    /**
     * C2 gives up at once on the agent's own code, where it would spend half a minute, and compiles the program, the JDK and
     * the counters as usual. The last rule that matches wins.
     */
    private static final List<String> BOTH_COMPILERS = List.of(
            "-XX:CompileCommand=MaxNodeLimit,dev.postage.agent.*::*,1",
            "-XX:CompileCommand=MaxNodeLimit,dev.postage.agent.programs.*::*,80000");

    private final TestJdk jdk = TestJdk.tested();

    @TempDir
    private Path folder;

    @Tag("each-jdk")
    @Test
    void aTurnCostsTheSameColdAndWarmAndInTheInterpreter() throws IOException {
        // the first run instruments the classes for all three, which the interpreter would be slow at
        AgentWindow cold = turns(program(BOTH_COMPILERS, COLD));
        AgentWindow warm = turns(program(BOTH_COMPILERS, WARM));
        AgentWindow interpreted = turns(program(List.of("-Xint"), COLD).with("unit=outside-intrinsics"));

        assertThat(cold.differencesTo(interpreted)).isEmpty();
        assertThat(warm.differencesTo(times(interpreted, WARM / COLD))).isEmpty();
        assertThat(interpreted.cost().instructions()).isPositive();
    }

    @Test
    void aCacheForTheOtherUnitIsNotUsed() throws IOException {
        List<String> flags = new ArrayList<>(Mode.FIRST_COMPILER.flags(jdk.feature()));
        flags.add(PinnedBase.flag(jdk));
        ChildRun run = new ChildRun(
                        jdk,
                        flags,
                        List.of(
                                "pin=on",
                                "unit=outside-intrinsics",
                                JdkCache.pinned(jdk, false).option()),
                        PROGRAM,
                        List.of("1"))
                .unverified();
        ChildJvm.Ended ended = ChildJvm.run(jdk, run.command(folder.resolve("run.counts")), folder);
        assertThat(ended.exitCode()).as(ended.err()).isZero();
        assertThat(ended.err())
                .contains(
                        "because it was created for 'pinned, instructions', not for" + " 'pinned, outside-intrinsics'");
    }

    /** So many turns after the first hundred. */
    private ChildRun program(List<String> flags, int turns) {
        int all = FIRST + turns;
        List<String> options = List.of("delivery=" + PROGRAM + "#unit", "expect=" + all);
        return new ChildRun(jdk, flags, options, PROGRAM, List.of(Integer.toString(all)))
                .keeping(folder.resolve("classes"));
    }

    private AgentWindow turns(ChildRun program) throws IOException {
        return AgentWindow.after(FIRST, program.counts(folder), "counted");
    }

    private static AgentWindow times(AgentWindow window, int number) {
        TreeMap<String, Cost> methods = new TreeMap<>();
        window.methods().forEach((method, cost) -> methods.put(method, cost.times(number)));
        return new AgentWindow(window.cost().times(number), methods);
    }
}
