package dev.postage.agent.instrument.metric;

import dev.postage.agent.instrument.classfile.LiteralCopier;
import dev.postage.agent.instrument.counting.InstructionCounter;
import dev.postage.agent.instrument.plan.MethodPlan;
import dev.postage.agent.instrument.plan.SlotAllocator;
import java.util.Optional;
import net.bytebuddy.jar.asm.MethodVisitor;
import net.bytebuddy.jar.asm.Opcodes;

/** What the emitters of one method share: where their code goes, their counter slots, and their local variables. */
final class MetricMethod {
    final MethodVisitor mv;
    final int access;
    final String name;
    final String descriptor;
    final int pageLocal;
    final SavedOperands operands;
    final ReferenceNames references;
    final SlotAllocator sites;

    /** Whether an emitter has asked for the visitor. */
    boolean visited;

    /** Empty in the first pass, whose code is discarded. */
    Optional<InstructionCounter> count = Optional.empty();

    MetricMethod(MethodVisitor mv, MethodPlan plan, InstructionCounter count) {
        this(
                new LiteralCopier(mv),
                plan.className(),
                plan.access(),
                plan.name(),
                plan.descriptor(),
                plan.pageLocal(),
                plan.facts().maxLocals + plan.inserted(),
                plan.sites());
        this.count = Optional.of(count);
    }

    /** @param firstFree the first local after those that the method and the counting code use */
    MetricMethod(
            MethodVisitor mv,
            String className,
            int access,
            String name,
            String descriptor,
            int pageLocal,
            int firstFree,
            SlotAllocator sites) {
        this.mv = mv;
        this.access = access;
        this.name = name;
        this.descriptor = descriptor;
        this.pageLocal = pageLocal;
        this.operands = new SavedOperands(firstFree);
        this.sites = sites;
        this.references = new ReferenceNames((access & Opcodes.ACC_STATIC) == 0 ? className : "");
    }

    /** The method's slot for a metric or one of its items, which is assigned on first use. */
    int slot(int metric, String item) {
        return sites.metric(metric, item);
    }
}
