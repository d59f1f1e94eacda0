package dev.postage.agent.repeats;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.agent.boot.PostageLayout;
import dev.postage.agent.counts.InclusiveCost;
import dev.postage.agent.counts.RepeatedCall;
import dev.postage.agent.counts.SourceSite;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import jdk.internal.misc.Unsafe;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Plays the calls of one line to a message, as instrumented code would. */
final class WatchedMessageTest {

    /** Sites last as long as the JVM, so each test has a line of its own. */
    private static final AtomicInteger LINES = new AtomicInteger();

    private final int line = LINES.incrementAndGet();
    private final String name =
            InclusiveCost.join("Till", "run", new SourceSite("Till.java", line, "", "Till#price").appendTo("()I"));
    private WatchedMessage message = new WatchedMessage();
    private int traits;
    private long cost = 1_000;

    @BeforeAll
    static void describeByteArrays() {
        PostageLayout.arrayBase[8] = Math.toIntExact(Unsafe.getUnsafe().arrayBaseOffset(byte[].class));
    }

    @ParameterizedTest
    @CsvSource({"tea, 3, 1000, 1", "tea, 3, 1050, 1", "tea, 3, 1051, 0", "tee, 3, 1000, 0", "tea, 4, 1000, 0"})
    void aRepeatHasTheSameInputResultAndCost(String input, int result, long instructions, long repeats) {
        call("tea", () -> 3);
        cost = instructions;
        call(input, () -> result);

        assertThat(found(RepeatedCall.Kind.REPEAT)).isEqualTo(repeats);
    }

    @Test
    void objectsThatAreMerelyEqualAreOtherInput() {
        call(new ArrayList<String>(), () -> 3);
        call(new ArrayList<String>(), () -> 3);

        assertThat(found(RepeatedCall.Kind.REPEAT)).isZero();
    }

    @Test
    void oneChangeOfAnOperandRulesTheLineOut() {
        List<String> basket = new ArrayList<>();
        callTwice(basket, () -> true);
        assertThat(found(RepeatedCall.Kind.REPEAT)).isOne();

        call(basket, () -> basket.add("tea"));
        assertThat(found(RepeatedCall.Kind.REPEAT)).isZero();
    }

    @Test
    void aCallThatChangesAStaticObjectIsNeeded() {
        List<String> journal = new ArrayList<>();
        callTwice("tea", () -> {
            message.share(journal);
            return journal.add("sold");
        });

        assertThat(found(RepeatedCall.Kind.REPEAT)).isZero();
    }

    @ParameterizedTest
    @CsvSource({"4096, 1", "4097, 0"})
    void aWriteIsOnlyHarmlessIfTheWholeOperandWasSeen(int length, long repeats) {
        callTwice(new byte[length], () -> ++message.writes > 0);

        assertThat(found(RepeatedCall.Kind.REPEAT)).isEqualTo(repeats);
    }

    @Test
    void aResultThatIsChangedLaterCannotBeShared() {
        List<String> second = new ArrayList<>();
        call("tea", ArrayList<String>::new);
        call("tea", () -> second);
        second.add("milk");

        assertThat(found(RepeatedCall.Kind.REPEAT)).isZero();
    }

    @Test
    void aCheckUnderALockIsNoRepeat() {
        call("tea", () -> 3);
        message.locks();
        call("tea", () -> 3);

        assertThat(found(RepeatedCall.Kind.REPEAT)).isZero();
    }

    /** A digest of 0 stands for a parameter that was not seen. */
    @ParameterizedTest
    @CsvSource({"7, 7, false, 1", "7, 8, false, 0", "7, 7, true, 0", "0, 0, false, 0"})
    void aQueryRepeatsWithTheSameParametersUntilAnUpdate(long first, long second, boolean update, long repeats) {
        query(first);
        if (update) {
            message.forget();
        }
        query(second);

        assertThat(found(RepeatedCall.Kind.QUERY)).isEqualTo(repeats);
    }

    @ParameterizedTest
    @CsvSource({"true, 2", "false, 0"})
    void aFieldIsOnlyAConstantInputIfTheMessagesDiffer(boolean differ, long repeats) {
        traits = RepeatedCall.FIXED | RepeatedCall.OF_THIS;
        for (int i = 0; i < 3; i++) {
            message = new WatchedMessage();
            message.input = differ ? i : 0;
            call("rules", () -> 3);
        }

        assertThat(found(RepeatedCall.Kind.CONSTANT)).isEqualTo(repeats);
    }

    private void query(long parameter) {
        call("select", () -> {
            message.effects++;
            message.query(new long[] {1, parameter});
            return true;
        });
    }

    private void callTwice(Object operand, Supplier<Object> callee) {
        call(operand, callee);
        call(operand, callee);
    }

    private void call(Object operand, Supplier<Object> callee) {
        message.open = new WatchedCall(WatchedSite.of(0, line, name, traits), null, 1);
        message.open.operands = new Object[] {operand};
        message.open.cost = cost;
        message.begin();
        message.end(callee.get(), 0);
    }

    private long found(RepeatedCall.Kind kind) {
        message.close();
        return RepeatedCall.in(Map.of(RepeatedCall.ENTRY, WatchedSite.findings())).stream()
                .filter(call -> call.kind() == kind && call.call().equals(name))
                .mapToLong(RepeatedCall::times)
                .sum();
    }
}
