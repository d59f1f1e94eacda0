package dev.postage.report.runs;

import static dev.postage.report.sample.LiveRuns.type;
import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.agent.counts.LiveMemory;
import dev.postage.report.sample.LiveRuns;
import dev.postage.report.sample.Samples;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class RareLeaksTest {
    private static final String NODE = "shop.Node";

    @Test
    void oneObjectInAThousandMessagesIsALeak() throws RunException {
        RareLeaks leaks = new RareLeaks(run(1000, NODE, 1), run(2000, NODE, 2));

        assertThat(leaks.areSuspected()).isTrue();
        assertThat(leaks.confirmedBy(run(leaks.between(), NODE, 1)).extra(LiveMemory.OBJECTS))
                .isEqualTo(1);
    }

    @Test
    void aBatchThatIsPartlyFilledIsNoLeak() throws RunException {
        RareLeaks leaks = new RareLeaks(run(1000, NODE, 1000 % 30), run(2000, NODE, 2000 % 30));

        assertThat(leaks.confirmedBy(run(leaks.between(), NODE, leaks.between() % 30)))
                .isEqualTo(Counts.ZERO);
    }

    @Test
    void whatARareMessageSetsUpIsNoLeak() throws RunException {
        assertThat(new RareLeaks(run(1000, NODE, 0), run(2000, NODE, 1)).areSuspected())
                .isFalse();
    }

    @Test
    void theStringsThatTheJvmInternsAreNoLeak() throws RunException {
        String strings = LiveMemory.INTERNED;

        assertThat(new RareLeaks(run(1000, strings, 500), run(2000, strings, 534)).areSuspected())
                .isFalse();
    }

    @Test
    void theJdkMayAddAFewEntriesToItsCollections() throws RunException {
        String entry = "java.util.HashMap$Node";

        assertThat(new RareLeaks(run(1000, entry, 500), run(2000, entry, 507)).areSuspected())
                .isFalse();
        assertThat(new RareLeaks(run(1000, entry, 500), run(2000, entry, 508)).areSuspected())
                .isTrue();
    }

    private static Run run(long messages, String name, long objects) throws RunException {
        Run run = Samples.runs(Samples.consumer(100, 1, 24), ThreadFilter.standard(), 1, messages)
                .upper();
        LiveMemory live = LiveRuns.heap(type(name, objects, 24 * objects));
        return new Run(run.n(), run.whole(), run.window(), run.activity(), run.scope(), Optional.of(live));
    }
}
