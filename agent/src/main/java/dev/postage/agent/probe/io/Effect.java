package dev.postage.agent.probe.io;

import dev.postage.agent.boot.PostageIo;
import dev.postage.agent.instrument.metric.MetricCode;
import dev.postage.agent.instrument.metric.MetricEmitter.Call;

/** What a call means for the I/O metrics. Subclasses emit the code that counts it. */
class Effect {
    /** For a call that counts towards no metric. */
    static final Effect NONE = new Effect();

    /** Whether the call and its caller have the operands and the result that the emitted code reads. */
    boolean fits(MetricCode code, Call call) {
        return true;
    }

    /** Whether the metrics of this kind of {@code PostageIo} are incomplete if a call does not {@linkplain #fits fit}. */
    boolean concerns(int kind) {
        return kind == PostageIo.SOCKET;
    }

    /** Emits code before the call. Stack: its operands, unchanged. */
    void before(MetricCode code, Call call) {}

    /** Emits code that runs if the call returns. Stack: its result, unchanged. */
    void after(MetricCode code, Call call) {}
}
