package dev.postage.agent.boot;

import static dev.postage.agent.boot.MeteredThread.CLASS;
import static dev.postage.agent.boot.PostageMethodMeter.CALLS;
import static dev.postage.agent.boot.PostageMethodMeter.FILE_WRITES;
import static dev.postage.agent.boot.PostageMethodMeter.INSTRUCTIONS;
import static dev.postage.agent.boot.PostageMethodMeter.STATEMENTS;
import static dev.postage.agent.boot.PostageMethodMeter.THROWN;
import static dev.postage.agent.boot.PostageMethodRows.MOST_ROWS;
import static dev.postage.agent.boot.PostageMethodRows.TALLIED_CALLS;
import static dev.postage.agent.boot.PostageMethodRows.TALLY_WIDTH;
import static dev.postage.agent.boot.PostageMethodRows.WIDTH;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

final class PostageMethodMeterTest {
    private static final int ORDER = 1;
    private static final int PRICE = 2;
    private static final int LEAF = 30;

    @RegisterExtension
    final MeteredThread thread = new MeteredThread();

    @Test
    void chargesAMethodWithItsCallees() {
        thread.main(ORDER, () -> {
            thread.work(10);
            thread.main(PRICE, () -> thread.work(100));
            thread.main(PRICE, () -> thread.work(100));
        });

        assertThat(thread.cell(ORDER, INSTRUCTIONS)).isEqualTo(210);
        assertThat(thread.cell(PRICE, INSTRUCTIONS)).isEqualTo(200);
        assertThat(thread.cell(PRICE, CALLS)).isEqualTo(2);
    }

    @Test
    void keepsTheTallyOfALeafClosedWhileItIsOnTheStack() {
        thread.main(PRICE, () -> {
            thread.meter.openTally(thread.meter.find(CLASS, PRICE), LEAF);
            assertThat(thread.meter.tallies).containsOnly(0);
        });
        int row = thread.meter.find(CLASS, PRICE);

        thread.meter.openTally(row, LEAF);
        assertThat(thread.meter.tallies[TALLY_WIDTH * LEAF]).isEqualTo(row);

        thread.meter.leaf = row;
        thread.meter.openLeaf();
        assertThat(thread.meter.tallies).containsOnly(0);
    }

    @Test
    void addsATallyToItsRowUntilTheMeterIsCleared() {
        thread.main(PRICE, () -> thread.work(5));
        int row = thread.meter.find(CLASS, PRICE);
        thread.meter.openTally(row, LEAF);
        thread.meter.tallies[TALLY_WIDTH * LEAF + TALLIED_CALLS] = 3;
        long[] copy = Arrays.copyOfRange(thread.meter.cells, row, row + WIDTH);

        thread.meter.addTally(row, copy);
        thread.meter.clear();

        assertThat(copy[CALLS]).isEqualTo(4);
        assertThat(thread.meter.tallies).containsOnly(0);
    }

    @Test
    void chargesADeepRecursionOnce() {
        recurse(100);

        assertThat(thread.cell(ORDER, INSTRUCTIONS)).isEqualTo(100);
        assertThat(thread.cell(ORDER, CALLS)).isOne();
    }

    @Test
    void chargesNestedAnonymousClassesOfOneFamilyOnce() {
        PostageMethodCosts.begins(CLASS, ORDER, "Flow$1.emit", "Flow$.emit");
        PostageMethodCosts.begins(CLASS, PRICE, "Flow$2.emit", "Flow$.emit");
        thread.work(100);
        PostageMethodCosts.ends(CLASS, PRICE, false);
        PostageMethodCosts.ends(CLASS, ORDER, false);
        PostageMethodCosts.begins(CLASS, PRICE, "Flow$2.emit", "Flow$.emit");
        thread.work(7);
        PostageMethodCosts.ends(CLASS, PRICE, false);

        assertThat(thread.cell(ORDER, INSTRUCTIONS)).isEqualTo(100);
        assertThat(thread.cell(PRICE, INSTRUCTIONS)).isEqualTo(7);
        assertThat(thread.cell(PRICE, CALLS)).isOne();
    }

    @Test
    void chargesEveryLockOperationButAnOlderLockOnlyOnceForEachCall() {
        PostageMethodLocks locks = new PostageMethodLocks();
        Runnable locksTwice = () -> {
            locks.charge(thread.meter, 4096, /* longLived= */ false);
            thread.work(1);
            locks.charge(thread.meter, 4096, /* longLived= */ false);
            thread.work(1);
        };
        thread.main(ORDER, () -> {
            thread.main(PRICE, locksTwice);
            thread.main(PRICE, locksTwice);
            thread.main(PRICE, locksTwice);
        });

        assertThat(thread.cell(PRICE, PostageMethodMeter.LOCKS)).isEqualTo(6);
        assertThat(thread.cell(PRICE, PostageMethodMeter.SHARED_LOCKS)).isEqualTo(2);
        assertThat(thread.cell(ORDER, PostageMethodMeter.LOCKS)).isEqualTo(6);
        assertThat(thread.cell(ORDER, PostageMethodMeter.SHARED_LOCKS)).isZero();
    }

    @Test
    void recognisesEachOfManyLocksInTheNextCall() {
        PostageMethodLocks locks = new PostageMethodLocks();
        long[] addresses =
                new Random(1).longs(40, 1, 1 << 24).map(slot -> 8 * slot).toArray();
        Runnable locksAll = () -> {
            for (long address : addresses) {
                thread.work(1);
                locks.charge(thread.meter, address, /* longLived= */ false);
            }
            thread.work(1);
        };
        thread.main(PRICE, locksAll);
        thread.main(PRICE, locksAll);

        assertThat(thread.cell(PRICE, PostageMethodMeter.SHARED_LOCKS)).isEqualTo(40);
    }

    @Test
    void endsTheCallsThatAnExceptionHasLeftOpen() {
        thread.main(ORDER, () -> {
            PostageMethodCosts.callBegins(CLASS, PRICE, "call");
            thread.work(100);
        });

        assertThat(thread.meter.top).isZero();
        assertThat(thread.cell(PRICE, INSTRUCTIONS)).isEqualTo(100);
        assertThat(thread.cell(PRICE, THROWN)).isOne();
        assertThat(thread.cell(ORDER, THROWN)).isZero();
    }

    @Test
    void chargesAStatementToAllMethodsButAWriteToTheInnermost() {
        thread.main(
                ORDER,
                () -> thread.main(PRICE, () -> {
                    thread.meter.event(STATEMENTS, 1);
                    thread.meter.event(FILE_WRITES, 1);
                }));

        assertThat(thread.cell(ORDER, STATEMENTS)).isOne();
        assertThat(thread.cell(ORDER, FILE_WRITES)).isZero();
        assertThat(thread.cell(PRICE, FILE_WRITES)).isOne();
    }

    @Test
    void readsOpenCallsWithoutEndingThem() {
        thread.main(ORDER, () -> {
            thread.work(10);
            assertThat(thread.meter.withOpenCalls()[thread.meter.find(CLASS, ORDER) + INSTRUCTIONS])
                    .isEqualTo(10);
            thread.work(5);
        });

        assertThat(thread.cell(ORDER, INSTRUCTIONS)).isEqualTo(15);
    }

    @Test
    void startsFromZeroAfterItIsCleared() {
        thread.main(ORDER, () -> thread.work(10));
        thread.meter.clear();
        thread.main(ORDER, () -> thread.work(5));

        assertThat(thread.cell(ORDER, INSTRUCTIONS)).isEqualTo(5);
    }

    @Test
    void marksAllCostsAsUnreliableOnceTheRowsRunOut() {
        try {
            for (int number = 1; number < MOST_ROWS; number++) {
                thread.meter.addRow(CLASS, number, "Shop.sell");
            }
            assertThat(PostageMethodCosts.overflowed).isFalse();

            thread.main(MOST_ROWS, () -> thread.work(1));

            assertThat(PostageMethodCosts.overflowed).isTrue();
            assertThat(thread.meter.rows).isEqualTo(MOST_ROWS);
            assertThat(thread.meter.top).isZero();
        } finally {
            PostageMethodCosts.overflowed = false;
        }
    }

    private void recurse(int depth) {
        if (depth > 0) {
            thread.main(ORDER, () -> {
                thread.work(1);
                recurse(depth - 1);
            });
        }
    }
}
