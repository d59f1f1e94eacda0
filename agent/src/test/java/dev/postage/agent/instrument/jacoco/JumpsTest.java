package dev.postage.agent.instrument.jacoco;

import static org.assertj.core.api.Assertions.assertThat;

import net.bytebuddy.jar.asm.Opcodes;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JumpsTest {
    /** E and N are opposite conditions, G is a goto and S a switch. In the result, x is a jump of JaCoCo's. */
    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "a condition that needs no probe, E, E, -",
        "an inverted condition and its goto, E, NG, xx",
        "a break looks the same but is the program's, NG, NG, --",
        "the program's goto follows JaCoCo's, EG, NGG, xx-",
        "the gotos of a switch's probes come first, SGE, SGGGE, xx--",
        "a switch whose cases need no probe, SG, SG, -",
        "a jump that became too long is left alone, EGN, EGGN, ----"
    })
    void findsTheJumpsOfJacoco(String shape, String original, String probed, String expected) {
        boolean[] changed = Jumps.changed(opcodes(original), opcodes(probed));
        StringBuilder found = new StringBuilder();
        for (int i = 0; i < expected.length(); i++) {
            found.append(changed[i] ? 'x' : '-');
        }
        assertThat(found).hasToString(expected);
    }

    private static String opcodes(String letters) {
        return letters.replace('E', (char) Opcodes.IFEQ)
                .replace('N', (char) Opcodes.IFNE)
                .replace('G', (char) Opcodes.GOTO)
                .replace('S', (char) Opcodes.TABLESWITCH);
    }
}
