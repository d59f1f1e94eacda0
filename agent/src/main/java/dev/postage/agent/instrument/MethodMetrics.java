package dev.postage.agent.instrument;

import net.bytebuddy.jar.asm.MethodVisitor;

/** Passes the events of one method to the emitters of the extra metrics that instrument it. Most methods have none. */
final class MethodMetrics {
    static final MethodMetrics NONE = new MethodMetrics(new MetricEmitter[0], new MetricCode[0]);

    private final MetricEmitter[] emitters;
    private final MetricCode[] code;

    private MethodMetrics(MetricEmitter[] emitters, MetricCode[] code) {
        this.emitters = emitters;
        this.code = code;
    }

    /** @param ofClass the emitters of the class by metric; null for a metric that leaves it alone */
    static MethodMetrics of(MetricEmitter[] ofClass, MethodVisitor mv, MethodPlan plan) {
        MethodMetrics metrics = NONE;
        for (int i = 0; i < ofClass.length; i++) {
            if (ofClass[i] != null && ofClass[i].instruments(plan.access(), plan.name(), plan.descriptor())) {
                metrics = metrics.with(ofClass[i], new MetricCode(mv, plan, i));
            }
        }
        return metrics;
    }

    private MethodMetrics with(MetricEmitter emitter, MetricCode target) {
        int size = emitters.length;
        MethodMetrics more = new MethodMetrics(new MetricEmitter[size + 1], new MetricCode[size + 1]);
        System.arraycopy(emitters, 0, more.emitters, 0, size);
        System.arraycopy(code, 0, more.code, 0, size);
        more.emitters[size] = emitter;
        more.code[size] = target;
        return more;
    }

    /** How many slots the method needs for extra metrics at most. */
    int slots() {
        return emitters.length;
    }

    void onEntry() {
        for (int i = 0; i < emitters.length; i++) {
            emitters[i].onEntry(code[i]);
        }
    }

    void beforeCall(int opcode, String owner, String name, String descriptor, boolean initialisesThis) {
        for (int i = 0; i < emitters.length; i++) {
            emitters[i].beforeCall(code[i], new MetricEmitter.Call(opcode, owner, name, descriptor, initialisesThis));
        }
    }

    void afterCall(int opcode, String owner, String name, String descriptor, boolean initialisesThis) {
        for (int i = 0; i < emitters.length; i++) {
            emitters[i].afterCall(code[i], new MetricEmitter.Call(opcode, owner, name, descriptor, initialisesThis));
        }
    }

    void beforeInstruction(int opcode) {
        for (int i = 0; i < emitters.length; i++) {
            emitters[i].beforeInstruction(code[i], opcode);
        }
    }

    void onExit(boolean thrown) {
        for (int i = 0; i < emitters.length; i++) {
            emitters[i].onExit(code[i], thrown);
        }
    }
}
