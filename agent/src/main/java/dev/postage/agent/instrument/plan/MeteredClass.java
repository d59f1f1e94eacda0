package dev.postage.agent.instrument.plan;

import dev.postage.agent.counts.InclusiveCost;
import dev.postage.agent.counts.SourceSite;
import dev.postage.agent.library.LambdaOwners;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import net.bytebuddy.jar.asm.MethodVisitor;
import net.bytebuddy.jar.asm.Opcodes;

/** Emits the calls that total the methods of one class with their callees. Each leaves the stack unchanged. */
public final class MeteredClass {
    private static final String COSTS = "dev/postage/agent/boot/PostageMethodCosts";

    private final LambdaOwners owners;
    private final Map<String, Integer> numbers = new HashMap<>();

    public MeteredClass(byte[] classFile) {
        owners = new LambdaOwners(classFile);
    }

    /** Empty for a method that only forwards calls, runs once, or cannot report an exception. */
    public Optional<Row> rowOf(MethodPlan plan) {
        if (plan.direct() || plan.name().equals("<clinit>") || (plan.access() & Opcodes.ACC_BRIDGE) != 0) {
            return Optional.empty();
        }
        String[] owner = owners.of(plan.name(), plan.descriptor()).split("\\.", 2);
        return Optional.of(new Row(
                InclusiveCost.join(plan.className(), owner[0], owner[1]),
                owner[0].equals(plan.name()) ? "begins" : "lambdaBegins"));
    }

    /** A method with its lambdas, or a call in them. */
    public final class Row {
        private final String name;
        private final String entry;

        private Row(String name, String entry) {
            this.name = name;
            this.entry = entry;
        }

        /** The row of a call in this method. */
        public Row call(SourceSite site) {
            return new Row(site.appendTo(name), "callBegins");
        }

        public void begins(MethodVisitor mv) {
            identify(mv); // class, number
            mv.visitLdcInsn(name); // class, number, name
            CounterCalls.call(mv, COSTS, entry, "(IILjava/lang/String;)V"); // (empty)
        }

        public void ends(MethodVisitor mv, boolean thrown) {
            identify(mv); // class, number
            CounterCalls.push(mv, thrown ? 1 : 0); // class, number, thrown
            CounterCalls.call(mv, COSTS, "ends", "(IIZ)V"); // (empty)
        }

        public void superCallBegins(MethodVisitor mv) {
            CounterCalls.call(mv, COSTS, "superCallBegins", "()V");
        }

        public void superCallEnds(MethodVisitor mv) {
            identify(mv); // class, number
            CounterCalls.call(mv, COSTS, "superCallEnds", "(II)V"); // (empty)
        }

        private void identify(MethodVisitor mv) {
            numbers.putIfAbsent(name, numbers.size());
            mv.visitLdcInsn(CounterCalls.CLASS_NUMBER);
            CounterCalls.push(mv, numbers.get(name));
        }
    }
}
