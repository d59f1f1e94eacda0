package dev.postage.agent.instrument;

import net.bytebuddy.jar.asm.MethodVisitor;

/** What the emitters of one method share: where their code goes, their counter slots, and their local variables. */
final class MetricMethod {
    final MethodVisitor mv;
    final int access;
    final String name;
    final String descriptor;
    final int pageLocal;
    final SavedOperands operands;
    private final SlotAllocator sites;

    MetricMethod(MethodVisitor mv, MethodPlan plan) {
        this(
                new LiteralCopier(mv),
                plan.access(),
                plan.name(),
                plan.descriptor(),
                plan.pageLocal(),
                plan.inserted(),
                plan.sites());
    }

    /** @param inserted how many locals the agent has added, starting with {@code pageLocal} */
    MetricMethod(
            MethodVisitor mv,
            int access,
            String name,
            String descriptor,
            int pageLocal,
            int inserted,
            SlotAllocator sites) {
        this.mv = mv;
        this.access = access;
        this.name = name;
        this.descriptor = descriptor;
        this.pageLocal = pageLocal;
        this.operands = new SavedOperands(pageLocal + inserted);
        this.sites = sites;
    }

    /** The method's slot for a metric or one of its items, which is assigned on first use. */
    int slot(int metric, String item) {
        return sites.metric(metric, item);
    }
}
