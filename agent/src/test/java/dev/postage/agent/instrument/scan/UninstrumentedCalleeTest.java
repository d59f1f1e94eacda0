package dev.postage.agent.instrument.scan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.agent.instrument.ClassFilter;
import net.bytebuddy.jar.asm.Opcodes;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UninstrumentedCalleeTest {
    @ParameterizedTest
    @CsvSource({
        "begin, ()V, 1",
        "end, ()V, 1",
        "commit, ()V, 1",
        "isEnabled, ()Z, 2",
        "shouldCommit, ()Z, 2",
        "set, '(ILjava/lang/Object;)V', 0"
    })
    void chargesWhatEventsOfTheJdkExecute(String name, String descriptor, int instructions) {
        String event = "jdk/internal/event/DeserializationEvent";
        assertThat(UninstrumentedCallee.instructions(Opcodes.INVOKEVIRTUAL, event, name, descriptor))
                .isEqualTo(instructions);
        // whether a class has the method or inherits it, its bytecode is left as it is
        assertThat(ClassFilter.skipsBody("jdk/internal/event/Event", name, descriptor, new MethodFacts()))
                .isEqualTo(instructions > 0);
    }

    @ParameterizedTest
    @CsvSource({
        "183, java/lang/Object, <init>, ()V, 1",
        "183, java/lang/Thread, <init>, ()V, 0",
        "182, com/example/Transaction, commit, ()V, 0",
        "184, jdk/internal/event/FileReadEvent, enabled, ()Z, 0",
        "184, jdk/internal/event/ErrorThrownEvent, commit, ()V, 0"
    })
    void chargesOnlyWhatIsNotCountedWhereItIsExecuted(
            int opcode, String owner, String name, String descriptor, int instructions) {
        assertThat(UninstrumentedCallee.instructions(opcode, owner, name, descriptor))
                .isEqualTo(instructions);
    }
}
