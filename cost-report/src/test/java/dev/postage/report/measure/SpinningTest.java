package dev.postage.report.measure;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.agent.counts.Mark;
import dev.postage.report.runs.Fingerprint;
import dev.postage.report.runs.MethodKey;
import dev.postage.report.runs.Run;
import dev.postage.report.runs.RunException;
import dev.postage.report.runs.ThreadFilter;
import dev.postage.report.sample.SampleProgram;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

final class SpinningTest {
    private static final String OWN = "shop.Bench";

    @Test
    void namesTheMethodWhoseInstructionsDifferBetweenJvms() throws RunException {
        assertThat(spinning(OWN, 300, 400, SpinningTest::withThread)).contains(new MethodKey(OWN, "asks", "()V"));
    }

    @Test
    void needsAnotherThread() throws RunException {
        assertThat(spinning(OWN, 300, 400, program -> program)).isEmpty();
    }

    @Test
    void ignoresCountsThatRepeatOrDifferByABranch() throws RunException {
        assertThat(spinning(OWN, 300, 300, SpinningTest::withThread)).isEmpty();
        assertThat(spinning(OWN, 30, 50, SpinningTest::withThread)).isEmpty();
    }

    @Test
    void ignoresVariationThatIsSmallBesideTheCost() throws RunException {
        assertThat(spinning(OWN, 30_000, 30_100, SpinningTest::withThread)).isEmpty();
    }

    @Test
    void ignoresTheJdk() throws RunException {
        assertThat(spinning("java.util.concurrent.SynchronousQueue", 300, 4_000, SpinningTest::withThread))
                .isEmpty();
    }

    @Test
    void allowsForTheWayIntoABlockingCall() throws RunException {
        assertThat(spinning(OWN, 300, 400, calling("jdk.internal.misc.Unsafe#park")))
                .isEmpty();
        assertThat(spinning(OWN, 300, 4_000, calling("jdk.internal.misc.Unsafe#park")))
                .isPresent();
    }

    @Test
    void takesALoopThatSleepsForPolling() throws RunException {
        assertThat(spinning(OWN, 300, 400, calling("java.lang.Thread#sleep"))).isPresent();
    }

    private static SampleProgram withThread(SampleProgram program) {
        return program.otherThread("helper", 0, 0);
    }

    private static UnaryOperator<SampleProgram> calling(String nativeMethod) {
        return program -> withThread(program).metric("native.calls", 1).item(nativeMethod, 1);
    }

    private static Optional<MethodKey> spinning(
            String className, long inOneJvm, long inAnother, UnaryOperator<SampleProgram> rest) throws RunException {
        return Spinning.in(List.of(run(className, inOneJvm, rest), run(className, inAnother, rest)));
    }

    private static Run run(String className, long instructions, UnaryOperator<SampleProgram> rest) throws RunException {
        SampleProgram program = rest.apply(new SampleProgram()
                .method(className, "asks", "()V", new long[3], new long[] {instructions, 0, 0})
                .fingerprint(Fingerprint.OPERATIONS, "1"));
        return Run.withDeliveryPoint(
                20,
                program.raw(
                        20,
                        List.of(
                                program.snapshot(new Mark(Mark.Kind.FIRST_BEGIN, 1), 0),
                                program.snapshot(new Mark(Mark.Kind.DELIVERY_END, 1), 1),
                                program.snapshot(new Mark(Mark.Kind.LAST_END, 20), 20),
                                program.snapshot(new Mark(Mark.Kind.EXIT, 0), 20))),
                ThreadFilter.standard());
    }
}
