package formula;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.RepeatedTest;

class ParserTest {
    private static final String FORMULA = "(120+3)*20+".repeat(100) + "0";

    @RepeatedTest(100)
    void evaluatesALongFormula() {
        for (int i = 0; i < 200; i++) {
            assertEquals(246_000, new Parser(FORMULA).sum().value());
        }
    }
}
