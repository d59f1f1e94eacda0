package dev.postage.agent.instrument.metric;

import dev.postage.agent.sites.BuiltInMetric;

/** Passes the events of one method to the emitters that instrument it. */
public final class MethodMetrics {
    private final MetricMethod method;
    private final MetricEmitter[] emitters;
    private final MetricCode[] code;
    private final int requestedCount;
    private int count;

    /**
     * @param probes the class's emitters of built-in metrics
     * @param requested its emitters of requested metrics, in their order; null for a metric that leaves the class alone
     */
    MethodMetrics(MetricMethod method, MetricEmitter[] probes, MetricEmitter[] requested) {
        this.method = method;
        this.emitters = new MetricEmitter[probes.length + requested.length];
        this.code = new MetricCode[emitters.length];
        for (MetricEmitter probe : probes) {
            include(probe, MetricCode.NO_METRIC);
        }
        int probeCount = count;
        for (int i = 0; i < requested.length; i++) {
            include(requested[i], BuiltInMetric.COUNT + i);
        }
        this.requestedCount = count - probeCount;
    }

    private void include(MetricEmitter emitter, int metric) {
        if (emitter != null && emitter.instruments(method.access, method.name, method.descriptor)) {
            emitters[count] = emitter;
            code[count++] = new MetricCode(method, metric);
        }
    }

    /** How many slots the method needs for requested metrics at most. Those of probes are counted by {@link ProbeSlotScan}. */
    public int requestedSlots() {
        return requestedCount;
    }

    /** How many local variable slots the emitters have used. */
    public int locals() {
        return method.operands.locals();
    }

    /** Whether the emitters may have added any code. */
    public boolean hasEmitted() {
        return method.visited || method.sites.methodSlots() > 1;
    }

    /** Returns the tracker that must be given each instruction's operands, after {@link #beforeInstruction}. */
    public ReferenceNames references() {
        return method.references;
    }

    public void onEntry() {
        for (int i = 0; i < count; i++) {
            emitters[i].onEntry(code[i]);
        }
    }

    public void beforeCall(MetricEmitter.Call call) {
        for (int i = 0; i < count; i++) {
            emitters[i].beforeCall(code[i], call);
        }
    }

    public void afterCall(MetricEmitter.Call call) {
        for (int i = 0; i < count; i++) {
            emitters[i].afterCall(code[i], call);
        }
        method.operands.release(method.mv);
        method.references.called(call);
    }

    public void beforeInstruction(int opcode) {
        for (int i = 0; i < count; i++) {
            if (!code[i].skipsInstructions) {
                emitters[i].beforeInstruction(code[i], opcode);
            }
        }
        method.references.instruction(opcode);
    }

    public void after(int opcode, String descriptor) {
        for (int i = 0; i < count; i++) {
            emitters[i].after(code[i], opcode, descriptor);
        }
    }

    public void variable(int opcode, int index) {
        for (int i = 0; i < count; i++) {
            emitters[i].variable(opcode, index);
        }
    }

    public void onExit(boolean thrown) {
        for (int i = 0; i < count; i++) {
            emitters[i].onExit(code[i], thrown);
        }
    }
}
