package dev.postage.agent.boot;

import static dev.postage.agent.boot.MeteredThread.CLASS;
import static dev.postage.agent.boot.PostageMethodMeter.INCIDENTAL;
import static dev.postage.agent.boot.PostageMethodMeter.INSTRUCTIONS;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class PostageMethodCostsTest {
    private static final int ORDER = 1;
    private static final int SUPPLIER = 2;
    private static final int LINE = 3;
    private static final int INNER_LINE = 4;
    private static final int STREAM = 5;

    @RegisterExtension
    final MeteredThread thread = new MeteredThread();

    @Test
    void excusesALoggerButNotTheMainCodeThatItCalls() {
        thread.main(
                ORDER,
                () -> log(LINE, false, () -> {
                    thread.work(300);
                    thread.main(SUPPLIER, () -> thread.work(50_000));
                    thread.work(700);
                    thread.main(SUPPLIER, () -> thread.work(50_000));
                }));

        assertThat(thread.cell(ORDER, INSTRUCTIONS)).isEqualTo(101_000);
        assertThat(thread.cell(ORDER, INCIDENTAL)).isEqualTo(1_000);
    }

    @Test
    void excusesALogLineInsideAnotherOnce() {
        thread.main(
                ORDER,
                () -> log(LINE, false, () -> {
                    thread.work(1_000);
                    thread.main(SUPPLIER, () -> {
                        thread.work(50_000);
                        log(INNER_LINE, false, () -> thread.work(200));
                    });
                }));

        assertThat(thread.cell(ORDER, INCIDENTAL)).isEqualTo(1_200);
        assertThat(thread.cell(SUPPLIER, INCIDENTAL)).isEqualTo(200);
    }

    @ParameterizedTest
    @CsvSource({"20000, 1000, 21000", "20001, 1000, 1000", "500, 150, 150", "500, 0, 500"})
    void excusesOrdinaryFormattingOfAMessageThatIsWritten(long formatting, long logging, long excused) {
        thread.main(ORDER, () -> {
            format(() -> thread.work(formatting));
            log(LINE, true, () -> {
                thread.work(logging);
                thread.scaffolding(STREAM, () -> thread.work(9_000));
            });
        });

        assertThat(thread.cell(ORDER, INCIDENTAL)).isEqualTo(excused);
    }

    @Test
    void doesNotExcuseTheMainCodeInOrAfterFormatting() {
        thread.main(ORDER, () -> {
            format(() -> {
                thread.work(500);
                thread.main(SUPPLIER, () -> format(() -> thread.work(3_000)));
            });
            thread.work(4_000);
            log(LINE, true, () -> thread.work(1_000));
        });

        assertThat(thread.cell(ORDER, INCIDENTAL)).isEqualTo(1_500);
    }

    @Test
    void excusesALogLineEightTimesInEachMessage() {
        for (int message = 0; message < 2; message++) {
            thread.main(ORDER, () -> {
                for (int i = 0; i < 20; i++) {
                    log(LINE, false, () -> thread.work(1_000));
                }
            });
        }

        assertThat(thread.cell(ORDER, INCIDENTAL)).isEqualTo(16_000);
    }

    @Test
    void excusesNothingAfterALoggerHasThrown() {
        thread.main(ORDER, () -> {
            PostageMethodCosts.logBegins();
            thread.work(50_000);
            log(LINE, false, () -> thread.work(1_000));
        });

        assertThat(thread.cell(ORDER, INCIDENTAL)).isEqualTo(1_000);
    }

    private static void format(Runnable formatter) {
        PostageMethodCosts.textBegins();
        formatter.run();
        PostageMethodCosts.formatEnds();
    }

    private static void log(int line, boolean afterFormatting, Runnable logger) {
        PostageMethodCosts.logBegins();
        logger.run();
        PostageMethodCosts.logEnds(CLASS, line, afterFormatting);
    }
}
