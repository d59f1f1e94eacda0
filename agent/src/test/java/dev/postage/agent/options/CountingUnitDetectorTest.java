package dev.postage.agent.options;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.agent.instrument.plan.CountingUnit;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CountingUnitDetectorTest {
    @ParameterizedTest
    @CsvSource({
        "-Xmx1g, OUTSIDE_INTRINSICS",
        "-Xint, INSTRUCTIONS",
        "-Xcomp -Xint, INSTRUCTIONS",
        "-Xint -Xmixed, OUTSIDE_INTRINSICS",
        "C1, OUTSIDE_INTRINSICS",
        "OFF, OUTSIDE_INTRINSICS",
        "C1 OFF, INSTRUCTIONS",
        "C1 OFF -Xcomp, INSTRUCTIONS",
        "C1 OFF -XX:TieredStopAtLevel=4, OUTSIDE_INTRINSICS",
        "-XX:TieredStopAtLevel=4 C1 OFF, INSTRUCTIONS",
        "C1 OFF -XX:-TieredCompilation, OUTSIDE_INTRINSICS",
        "C1 OFF -XX:-TieredCompilation -XX:+TieredCompilation, INSTRUCTIONS",
        "C1 OFF -XX:CompilationMode=high-only, OUTSIDE_INTRINSICS",
        "OFF -XX:CompilationMode=quick-only, INSTRUCTIONS"
    })
    void theLastFlagOfEachKindDecidesTheUnit(String words, CountingUnit unit) {
        String flags = words.replace("C1", "-XX:TieredStopAtLevel=1").replace("OFF", "-XX:DisableIntrinsic=_hashCode");
        assertThat(CountingUnitDetector.ofFlags(flags.split(" ", -1))).isEqualTo(unit);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "-Xmx1g | false",
                "-XX:DisableIntrinsic=_hashCode | true",
                "-XX:DisableIntrinsic=_hashCode -XX:ControlIntrinsic=+_hashCode | false",
                "-XX:CompileCommandFile=commands -XX:DisableIntrinsic=_hashCode | false",
                "-XX:DisableIntrinsic=_hashCode -XX:CompileCommand=ControlIntrinsic,*.*,+_hashCode | false",
                "-XX:DisableIntrinsic=_hashCode -XX:CompileCommand=quiet | true"
            })
    void intrinsicsAreOffWhereSomebodySaidSoAndNobodySwitchesOneOn(String words, boolean off) {
        assertThat(CountingUnitDetector.intrinsicsOff(words.split(" ", -1))).isEqualTo(off);
    }
}
