package dev.postage.report.code.classes;

import dev.postage.agent.counts.SourceSite;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;

/** Finds the calls whose results go to a logger or the console, and nowhere else. */
public final class LogArguments {

    private static final String TEXT =
            "concat|java.*(StringBuilder#.*|String#(valueOf|format.*)|PrintStream#.*)|.*#printStackTrace";
    private static final String COMMAND = "(add|put|set|remove|poll|take|pop|next|read|save|store|insert|update|delete"
            + "|execute|run|send|publish|submit|process|handle|increment|reserve|register|flush|commit|drain"
            + "|getAnd|getLog(ger)?)([A-Z].*)?";

    private static final String MUTATOR =
            "(add|put|set|remove|clear|poll|save|insert|update|delete|send|increment|getAnd)([A-Z].*)?";

    private static final String EVENT_BUILDER = "org/slf4j/spi/LoggingEventBuilder";

    private LogArguments() {}

    /** The keys of the calls that only serve these loggers. A key that another call has too is left out. */
    public static <K> Set<K> find(List<MethodNode> code, Predicate<SourceSite> logs, Function<SourceSite, K> key) {
        Set<K> found = new HashSet<>();
        Set<K> others = new HashSet<>();
        for (MethodNode method : code) {
            ValueFlow flow = new ValueFlow(method);
            Set<AbstractInsnNode> logged = onlyFor(flow.where(each -> logs.test(ValueFlow.siteOf(each))), flow);
            flow.code()
                    .forEach(each -> (logged.contains(each) ? found : others).add(key.apply(ValueFlow.siteOf(each))));
        }
        found.removeAll(others);
        return found;
    }

    /**
     * Describes a call that prints; empty for any other. A test runner's stream costs nothing, so without the code,
     * printing looks like formatting.
     */
    public static Optional<String> describePrinting(SourceSite call, Supplier<List<MethodNode>> code) {
        List<MethodNode> methods = call.callee().matches(TEXT) ? code.get() : List.of();
        return methods.stream()
                .flatMap(method -> streamsOf(call, method))
                .findFirst()
                .map(stream -> "prints to System." + stream);
    }

    /** The fields of {@code System} to whose streams a call prints, or for which alone it computes a text. */
    private static Stream<String> streamsOf(SourceSite call, MethodNode method) {
        ValueFlow flow = new ValueFlow(method);
        SourceSite site = new SourceSite("", call.line(), "", call.callee());
        if (call.callee().endsWith("#printStackTrace")) {
            return flow.where(each -> each instanceof MethodInsnNode it && it.desc.equals("()V")).stream()
                    .filter(each -> ValueFlow.siteOf(each).equals(site))
                    .map(_ -> "err with printStackTrace");
        }
        return flow.where(each -> each instanceof MethodInsnNode it && it.owner.equals("java/io/PrintStream")).stream()
                .filter(print -> Stream.concat(Stream.of(print), onlyFor(List.of(print), flow).stream())
                        .map(ValueFlow::siteOf)
                        .anyMatch(site::equals))
                .flatMap(print -> flow.operand(print, 0).stream())
                .filter(each -> each instanceof FieldInsnNode field && field.owner.equals("java/lang/System"))
                .map(field -> ((FieldInsnNode) field).name);
    }

    /** Whether a method sets a field or an element that outlives it, or adds to or takes from an object in one. */
    public static boolean changesState(MethodNode method) {
        if (method.name.equals("<init>")) {
            return false;
        }
        ValueFlow flow = new ValueFlow(method);
        for (AbstractInsnNode each : flow.code()) {
            if (each.getOpcode() == Opcodes.PUTSTATIC
                    || (writesOperand(each) && flow.operand(each, 0).stream().anyMatch(LogArguments::outlivesCall))) {
                return true;
            }
        }
        return false;
    }

    private static boolean writesOperand(AbstractInsnNode each) {
        int opcode = each.getOpcode();
        if (each instanceof MethodInsnNode call) {
            return call.name.matches(MUTATOR) && !call.owner.startsWith("java/math/") && opcode != Opcodes.INVOKESTATIC;
        }
        return opcode == Opcodes.PUTFIELD || (opcode >= Opcodes.IASTORE && opcode <= Opcodes.SASTORE);
    }

    /**
     * Whether any method with the callee's name changes state, directly or through what it calls in these classes.
     *
     * @param callee as in a {@link SourceSite}
     * @param classes by binary name
     */
    public static boolean changesState(String callee, Map<String, CompiledClass> classes) {
        Function<String, Stream<String>> callees = name -> methodsNamed(name, classes)
                .flatMap(method -> Stream.of(method.instructions.toArray()))
                .filter(MethodInsnNode.class::isInstance)
                .map(call -> ValueFlow.siteOf(call).callee());
        return ValueFlow.closure(List.of(callee), callees).stream()
                .flatMap(name -> methodsNamed(name, classes))
                .anyMatch(LogArguments::changesState);
    }

    /** Includes those of the superclasses and interfaces. */
    private static Stream<MethodNode> methodsNamed(String callee, Map<String, CompiledClass> classes) {
        String[] name = callee.split("#", 2);
        return Stream.ofNullable(classes.get(name[0]))
                .flatMap(type -> Stream.concat(
                        type.parse().methods.stream().filter(method -> method.name.equals(name[1])),
                        type.parents().flatMap(parent -> methodsNamed(parent + "#" + name[1], classes))));
    }

    private static Set<AbstractInsnNode> onlyFor(List<AbstractInsnNode> logs, ValueFlow flow) {
        List<AbstractInsnNode> fillers = flow.where(LogArguments::fillsOperand);
        Function<AbstractInsnNode, Stream<AbstractInsnNode>> parts = value -> Stream.concat(
                flow.inputs(value),
                fillers.stream().filter(each -> flow.operand(each, 0).contains(value)));
        Set<AbstractInsnNode> logged = ValueFlow.closure(logs, parts);
        List<AbstractInsnNode> needed = flow.where(each -> !logged.contains(each));
        logged.stream().filter(LogArguments::isNeeded).forEach(needed::add);
        logged.removeAll(ValueFlow.closure(needed, parts));
        logs.forEach(logged::remove);
        return logged;
    }

    private static boolean fillsOperand(AbstractInsnNode each) {
        return each.getOpcode() == Opcodes.AASTORE
                || (each instanceof MethodInsnNode call
                        && (call.name.equals("<init>")
                                || call.name.equals("append")
                                || call.owner.equals(EVENT_BUILDER)));
    }

    /** A statement of its own is there for its effect, unless it makes text. Parameters and fields outlive the call. */
    private static boolean isNeeded(AbstractInsnNode each) {
        if (each instanceof MethodInsnNode call) {
            AbstractInsnNode result = call.getNext().getOpcode() == Opcodes.CHECKCAST ? call.getNext() : call;
            int next = result.getNext().getOpcode();
            boolean text = call.desc.endsWith("/String;") || call.owner.matches("java/(lang/StringB|util/stream/).*");
            boolean stored = next >= Opcodes.ISTORE && next <= Opcodes.ASTORE;
            return !call.desc.endsWith(EVENT_BUILDER + ";") && (call.name.matches(COMMAND) || (stored && !text));
        }
        return outlivesCall(each);
    }

    private static boolean outlivesCall(AbstractInsnNode each) {
        return Set.of(Opcodes.NOP, Opcodes.GETFIELD, Opcodes.GETSTATIC).contains(each.getOpcode());
    }
}
