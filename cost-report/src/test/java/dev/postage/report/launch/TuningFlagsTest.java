package dev.postage.report.launch;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class TuningFlagsTest {
    @Test
    void areNotSetForTheInterpreter() {
        assertThat(TuningFlags.words(Mode.XINT)).isEmpty();
    }

    @Test
    void areLeftOutOfTheFingerprintUnlessTheProgramSetsThem() {
        String ours = String.join(" ", TuningFlags.words(Mode.FAST));
        assertThat(JvmCommands.withoutTuning("-da " + ours + " -Xss1m")).isEqualTo("-da -Xss1m");
        assertThat(JvmCommands.withoutTuning("-da " + ours + " -XX:Tier3InvocationThreshold=1000 -Xss1m"))
                .isEqualTo("-da -XX:Tier3InvocationThreshold=1000 -Xss1m");
    }

    @Test
    void onlyPostagesOwnPermissionToAttachIsLeftOutOfTheFingerprint() {
        String recorded = "-XX:+DisableAttachMechanism -da -XX:-DisableAttachMechanism -Xss1m";

        assertThat(JvmCommands.withoutTuning(recorded.replace("-da", "-XX:-DisableAttachMechanism -da")))
                .isEqualTo(recorded);
    }
}
