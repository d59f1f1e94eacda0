package dev.postage.agent.probe.io;

import dev.postage.agent.instrument.MetricCode;
import dev.postage.agent.instrument.MetricEmitter.Call;

/** What a call means for the I/O metrics. Subclasses emit the code that counts it. */
class Effect {
    /** For a call that counts towards no metric. */
    static final Effect NONE = new Effect();

    /** Emits code before the call. Stack: its operands, unchanged. */
    void before(MetricCode code, Call call) {}

    /** Emits code that runs if the call returns. Stack: its result, unchanged. */
    void after(MetricCode code, Call call) {}
}
