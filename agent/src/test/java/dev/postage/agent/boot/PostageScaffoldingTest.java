package dev.postage.agent.boot;

import static dev.postage.agent.boot.MeteredThread.CLASS;
import static dev.postage.agent.boot.PostageMethodMeter.INSTRUCTIONS;
import static dev.postage.agent.boot.PostageMethodMeter.LEFT_OUT;
import static dev.postage.agent.boot.PostageMethodMeter.MOCK_CALLS;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

final class PostageScaffoldingTest {
    private static final int ORDER = 1;
    private static final int PRICE = 2;
    private static final int FAKE = 3;
    private static final int LIBRARY = 4;

    @RegisterExtension
    final MeteredThread thread = new MeteredThread();

    @Test
    void leavesOutAMockButNotTheMainCodeThatItCalls() {
        thread.main(ORDER, () -> {
            thread.work(10);
            thread.scaffolding(FAKE, () -> {
                PostageScaffolding.mockAnswers();
                thread.work(5_000);
                thread.main(PRICE, () -> thread.work(100));
                thread.work(2_000);
            });
        });

        assertThat(thread.cell(ORDER, INSTRUCTIONS)).isEqualTo(110);
        assertThat(thread.cell(ORDER, LEFT_OUT)).isEqualTo(7_000);
        assertThat(thread.cell(ORDER, MOCK_CALLS)).isOne();
    }

    @Test
    void countsALibraryThatTestCodeCallsUntilItResumes() {
        thread.main(
                ORDER,
                () -> thread.scaffolding(FAKE, () -> {
                    PostageScaffolding.callsLibrary();
                    thread.work(100);
                    PostageScaffolding.resumes();
                    thread.work(5_000);
                }));

        assertThat(thread.cell(ORDER, INSTRUCTIONS)).isEqualTo(100);
    }

    @Test
    void countsAQueryOfTestCodeOnlyIfTheMainCodeHasAskedForIt() {
        Runnable query = () -> thread.scaffolding(FAKE, () -> {
            PostageScaffolding.mayForward();
            thread.work(100);
            PostageScaffolding.resumes();
        });

        query.run();
        assertThat(thread.meter.instructions).isZero();

        thread.main(ORDER, query);
        assertThat(thread.cell(ORDER, INSTRUCTIONS)).isEqualTo(100);
    }

    @Test
    void countsTheRealMethodOfASpiedLibrary() {
        thread.main(
                ORDER,
                () -> thread.scaffolding(FAKE, () -> {
                    PostageScaffolding.productionBegins(CLASS, LIBRARY);
                    thread.work(100);
                    PostageScaffolding.productionEnds(CLASS, LIBRARY, false);
                    thread.work(5_000);
                }));

        assertThat(thread.cell(ORDER, INSTRUCTIONS)).isEqualTo(100);
    }
}
