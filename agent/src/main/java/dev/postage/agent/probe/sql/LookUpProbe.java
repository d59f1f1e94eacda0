package dev.postage.agent.probe.sql;

import dev.postage.agent.boot.PostageReads;
import dev.postage.agent.instrument.metric.MetricCode;
import dev.postage.agent.instrument.metric.MetricEmitter;
import dev.postage.agent.instrument.metric.Probe;
import dev.postage.agent.instrument.metric.ProbedClass;
import dev.postage.agent.library.LookUps;
import java.util.Optional;
import net.bytebuddy.jar.asm.ClassReader;
import net.bytebuddy.jar.asm.Opcodes;

/** Counts nothing, but reports the look-ups that a persistence context or a mock may answer without any SQL. */
public final class LookUpProbe implements Probe, MetricEmitter {
    /** Initialises what it needs before the program starts. */
    public LookUpProbe() {
        var unused = LookUps.isLookUp("");
    }

    @Override
    public Optional<MetricEmitter> emitterFor(ProbedClass type) {
        return LookUps.areMadeBy(type.name()) ? Optional.of(this) : Optional.empty();
    }

    @Override
    public void inspect(String className, ClassReader reader) {
        if (LookUps.areDeclaredBy(className)) {
            PostageReads.mayMockLookUps = true;
        }
    }

    @Override
    public void onEntry(MetricCode code) {
        if (LookUps.isLookUp(code.name())) {
            code.visitor()
                    .visitMethodInsn(
                            Opcodes.INVOKESTATIC, "dev/postage/agent/boot/PostageReads", "looksUp", "()V", false);
        }
    }
}
