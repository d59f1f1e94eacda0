package dev.postage.agent.probe.sql;

import dev.postage.agent.boot.PostageReads;
import dev.postage.agent.instrument.metric.MetricCode;
import dev.postage.agent.instrument.metric.MetricEmitter;
import dev.postage.agent.instrument.metric.Probe;
import dev.postage.agent.instrument.metric.ProbedClass;
import java.util.Optional;
import net.bytebuddy.jar.asm.ClassReader;
import net.bytebuddy.jar.asm.Opcodes;

/** Counts nothing, but reports the look-ups that a persistence context or a mock may answer without any SQL. */
public final class LookUpProbe implements Probe, MetricEmitter {
    @Override
    public Optional<MetricEmitter> emitterFor(ProbedClass type) {
        return switch (type.name()) {
            case "org/hibernate/internal/SessionImpl",
                    "org/eclipse/persistence/internal/jpa/EntityManagerImpl",
                    "org/apache/openjpa/persistence/EntityManagerImpl",
                    "org/springframework/data/repository/core/support/QueryExecutorMethodInterceptor",
                    "org/springframework/data/repository/core/support/RepositoryFactorySupport$QueryExecutorMethodInterceptor" ->
                Optional.of(this);
            default -> Optional.empty();
        };
    }

    @Override
    public void inspect(String className, ClassReader reader) {
        if (className.equals("org/springframework/data/repository/Repository")
                || className.endsWith("/persistence/EntityManager")) {
            PostageReads.mayMockLookUps = true;
        }
    }

    @Override
    public void onEntry(MetricCode code) {
        if (code.name().equals("find")
                || code.name().equals("get")
                || code.name().equals("invoke")) {
            code.visitor()
                    .visitMethodInsn(
                            Opcodes.INVOKESTATIC, "dev/postage/agent/boot/PostageReads", "looksUp", "()V", false);
        }
    }
}
