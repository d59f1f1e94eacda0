package dev.postage.agent.instrument.plan;

import dev.postage.agent.counts.InclusiveCost;
import dev.postage.agent.counts.SourceSite;
import dev.postage.agent.library.LambdaOwners;
import dev.postage.agent.library.Scaffolding;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import net.bytebuddy.jar.asm.MethodVisitor;
import net.bytebuddy.jar.asm.Opcodes;
import net.bytebuddy.jar.asm.Type;

/** Emits the calls that total the methods of one class with their callees. Each leaves the stack unchanged. */
public final class MeteredClass {
    private static final String COSTS = "dev/postage/agent/boot/PostageMethodCosts";

    /** The type of a leaf's {@linkplain MethodPlan#threadLocal added local}. */
    public static final String THREAD = "dev/postage/agent/boot/PostageThread";

    /** Computed rather than a literal, because the build only relocates whole names. */
    private static final String THREAD_DESCRIPTOR = Type.getObjectType(THREAD).getDescriptor();

    private static final String LOG_ENDS = "logEnds";
    private static final String FORMAT_ENDS = "formatEnds";

    static final String FAST_PATH = "dev/postage/agent/boot/PostageFastPath";
    static final String SCAFFOLDING = "dev/postage/agent/boot/PostageScaffolding";

    private final Detail detail;
    private final LambdaOwners owners;
    private final Map<String, Integer> numbers = new HashMap<>();

    public MeteredClass(byte[] classFile, Detail detail) {
        this.detail = detail;
        owners = new LambdaOwners(classFile);
    }

    /**
     * The row that meters a method; empty for a method that only forwards calls, runs once, or cannot report an
     * exception.
     */
    public Optional<Row> rowOf(MethodPlan plan) {
        boolean runsOnce = plan.name().equals("<clinit>") && detail != Detail.TESTS;
        if (plan.direct() || runsOnce || (plan.access() & Opcodes.ACC_BRIDGE) != 0) {
            return Optional.empty();
        }
        if (!isMainCode()) {
            return plan.constructor() && detail != Detail.TESTS
                    ? Optional.empty()
                    : Optional.of(new Row(plan, plan.name() + plan.descriptor(), "begins"));
        }
        String[] owner = owners.of(plan.name(), plan.descriptor()).split("\\.", 2);
        return Optional.of(new Row(
                plan,
                InclusiveCost.join(plan.className(), owner[0], owner[1]),
                owner[0].equals(plan.name()) ? "begins" : "lambdaBegins"));
    }

    public boolean isMainCode() {
        return detail == Detail.METHODS || detail == Detail.CALLS;
    }

    /** Whether a method runs around tests, as the initialisers of a class that declares some do. */
    boolean isSetUp(MethodPlan plan, boolean declaresTests) {
        return detail == Detail.TESTS
                && plan.facts().calls > 0
                && !plan.facts().thisOverwritten
                && (plan.name().startsWith("<")
                        ? declaresTests || Scaffolding.mayHoldFixtures(plan.className())
                        : Scaffolding.isSetUp(plan.facts().annotations, plan.name()));
    }

    /** Drops the numbers that compilers give to anonymous and local classes. */
    private static String withoutNumbers(String className) {
        StringBuilder name = new StringBuilder();
        for (int i = 0; i < className.length(); i++) {
            char each = className.charAt(i);
            if (each < '0' || each > '9' || name.length() == 0 || name.charAt(name.length() - 1) != '$') {
                name.append(each);
            }
        }
        return name.toString();
    }

    private void identify(MethodVisitor mv, String name) {
        numbers.putIfAbsent(name, numbers.size());
        mv.visitLdcInsn(CounterCalls.CLASS_NUMBER);
        CounterCalls.push(mv, numbers.get(name));
    }

    /** A method with its lambdas, or a call in them. */
    public final class Row {
        private final MethodPlan plan;
        private final String name;
        private final String entry;

        /** The callback that has to follow the current call; empty for none. */
        private String afterCall = "";

        /** Whether the previous call has formatted a string. */
        private boolean formatted;

        /** The static fields that the method has read so far. */
        private final Set<String> staticsRead = new HashSet<>();

        private Row(MethodPlan plan, String name, String entry) {
            this.plan = plan;
            this.name = name;
            this.entry = entry;
        }

        /** The row of a call in this method. */
        public Row call(SourceSite site) {
            return new Row(plan, site.appendTo(name), "callBegins");
        }

        public void begins(MethodVisitor mv) {
            identify(mv, name); // class, number
            if (isMainCode()) {
                mainCodeBegins(mv);
                return;
            }
            CounterCalls.call(mv, SCAFFOLDING, detail == Detail.PRODUCTION ? "productionBegins" : entry, "(II)V");
            if (Scaffolding.answersMock(plan.className(), plan.name())) {
                CounterCalls.call(mv, SCAFFOLDING, "mockAnswers", "()V");
            }
        }

        private void mainCodeBegins(MethodVisitor mv) {
            mv.visitLdcInsn(name); // class, number, name
            String family = withoutNumbers(plan.className());
            if (entry.equals("begins") && !plan.constructor() && !family.equals(plan.className())) {
                mv.visitLdcInsn(InclusiveCost.join(family, plan.name(), plan.descriptor())); // ..., family
                CounterCalls.call(mv, COSTS, entry, "(IILjava/lang/String;Ljava/lang/String;)V"); // (empty)
            } else if (isLeaf()) {
                CounterCalls.push(mv, plan.slot()); // class, number, name, slot
                CounterCalls.call(mv, FAST_PATH, "leafBegins", "(IILjava/lang/String;I)" + THREAD_DESCRIPTOR); // thread
                mv.visitVarInsn(Opcodes.ASTORE, plan.threadLocal()); // (empty)
            } else {
                CounterCalls.call(mv, FAST_PATH, entry, "(IILjava/lang/String;)V"); // (empty)
            }
        }

        /** Whether the method usually runs without a frame. */
        boolean isLeaf() {
            return isMainCode()
                    && entry.equals("begins")
                    && plan.facts().isLeaf()
                    && !owners.hasLambdas(plan.name(), plan.descriptor())
                    && !plan.constructor()
                    && (plan.access() & Opcodes.ACC_SYNCHRONIZED) == 0
                    && withoutNumbers(plan.className()).equals(plan.className());
        }

        /** Stack: ..., instructions -> ...; a method of the main code returns. */
        void returns(MethodVisitor mv) {
            CounterCalls.slot(mv, CounterCalls.NO_PAGE, plan.slot()); // instructions, class, slot
            CounterCalls.push(mv, numbers.get(name)); // instructions, class, slot, number
            if (isLeaf()) {
                mv.visitVarInsn(Opcodes.ALOAD, plan.threadLocal()); // instructions, class, slot, number, thread
                CounterCalls.call(mv, FAST_PATH, "leafReturns", "(IIII" + THREAD_DESCRIPTOR + ")V"); // (empty)
            } else {
                CounterCalls.call(mv, FAST_PATH, "returns", "(IIII)V"); // (empty)
            }
        }

        /** The call of this row has returned. */
        void callReturns(MethodVisitor mv) {
            identify(mv, name); // class, number
            CounterCalls.call(mv, FAST_PATH, "callReturns", "(II)V"); // (empty)
        }

        public void ends(MethodVisitor mv, boolean thrown) {
            identify(mv, name); // class, number
            CounterCalls.push(mv, thrown ? 1 : 0); // class, number, thrown
            String owner = isMainCode() || detail == Detail.TESTS ? COSTS : SCAFFOLDING;
            CounterCalls.call(mv, owner, detail == Detail.PRODUCTION ? "productionEnds" : "ends", "(IIZ)V");
        }

        /** Says what kind of call follows. The owner of a dynamic call is that of its bootstrap method. */
        void beforeCall(MethodVisitor mv, String owner, String callee, boolean isStatic) {
            if (detail == Detail.TESTS) {
                beforeTestsCall(mv, owner, isStatic);
            } else if (isMainCode()) {
                beforeMainCall(mv, owner, callee);
            }
        }

        private void beforeMainCall(MethodVisitor mv, String owner, String callee) {
            boolean ofRecord = owner.equals("java/lang/runtime/ObjectMethods");
            // up to Java 17, a record formats its text as slowly as a logger
            if (Scaffolding.logs(owner, callee) || (ofRecord && plan.name().equals("toString"))) {
                CounterCalls.call(mv, COSTS, "logBegins", "()V");
                afterCall = LOG_ENDS;
            } else if (Scaffolding.formats(owner, callee)) {
                CounterCalls.call(mv, COSTS, "textBegins", "()V");
                afterCall = FORMAT_ENDS;
            } else if (ofRecord) {
                CounterCalls.call(mv, COSTS, "recordCallBegins", "()V");
            } else if (Scaffolding.polls(owner, callee)) {
                CounterCalls.call(mv, COSTS, "turnBegins", "()V");
            }
        }

        /** Test code that sets a static flag or reference after reading it is starting something once. */
        void usesField(MethodVisitor mv, int opcode, String field, String descriptor) {
            if (opcode == Opcodes.GETSTATIC && "LZ".indexOf(descriptor.charAt(0)) >= 0 && mayStartOnce()) {
                staticsRead.add(field);
            } else if (opcode == Opcodes.PUTSTATIC && staticsRead.contains(field)) {
                CounterCalls.call(mv, SCAFFOLDING, "startsOnce", "()V");
            }
        }

        /**
         * Whether this method may start something once for all tests. The set-up of a class does not qualify, because
         * it keeps all its state in static fields.
         */
        private boolean mayStartOnce() {
            boolean ofClass = (plan.access() & Opcodes.ACC_STATIC) != 0 && isSetUp(plan, /* declaresTests= */ true);
            return detail == Detail.TESTS && !ofClass;
        }

        private void beforeTestsCall(MethodVisitor mv, String owner, boolean isStatic) {
            boolean forwards = Scaffolding.mayForward(owner);
            if (forwards || (!owner.equals(plan.className()) && Scaffolding.mayRunProduction(owner, isStatic))) {
                CounterCalls.call(mv, SCAFFOLDING, forwards ? "mayForward" : "callsLibrary", "()V");
                afterCall = resumesLate() ? "" : "resumes";
            } else if (plan.facts().handlers > 0 || resumesLate()) {
                // the previous call may have thrown, or may not have resumed
                CounterCalls.call(mv, SCAFFOLDING, "resumes", "()V");
            }
        }

        /** Whether it is test code with a loop, which only resumes the scaffolding when it has work to count. */
        boolean resumesLate() {
            return detail == Detail.TESTS
                    && plan.buffered()
                    && !plan.constructor()
                    && !plan.facts().callingLoops.isEmpty();
        }

        void afterCall(MethodVisitor mv) {
            if (afterCall.equals(LOG_ENDS)) {
                identify(mv, "log line " + numbers.size()); // class, number
                CounterCalls.push(mv, formatted ? 1 : 0); // class, number, formatted
                CounterCalls.call(mv, COSTS, LOG_ENDS, "(IIZ)V"); // (empty)
            } else if (!afterCall.isEmpty()) {
                CounterCalls.call(mv, isMainCode() ? COSTS : SCAFFOLDING, afterCall, "()V");
            }
            formatted = afterCall.equals(FORMAT_ENDS);
            afterCall = "";
        }

        public void superCallBegins(MethodVisitor mv) {
            CounterCalls.call(mv, COSTS, "superCallBegins", "()V");
        }

        public void superCallEnds(MethodVisitor mv) {
            identify(mv, name); // class, number
            CounterCalls.push(mv, isMainCode() ? 0 : 1); // class, number, ofTests
            CounterCalls.call(mv, COSTS, "superCallEnds", "(IIZ)V"); // (empty)
        }
    }
}
