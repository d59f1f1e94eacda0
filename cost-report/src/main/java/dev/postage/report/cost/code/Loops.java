package dev.postage.report.cost.code;

import dev.postage.agent.counts.SourceSite;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.IincInsnNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.JumpInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.TypeInsnNode;

/** Tells the loops of one method that repeat a call for each item from those that don't grow with the data. */
public final class Loops {
    private static final String CHUNK = "java/util/(\\w*List|\\w*Set|Collection)|java/lang/Iterable|.*/(Page|Slice)";
    private static final String FUNCTION = "java/util/function/.*|java/lang/Runnable|java/util/concurrent/Callable";
    private static final String CURSOR = ".*(Iterator|Enumeration|ResultSet|RowSet|Cursor)";
    private static final String WORK_LIST = "java/util/(\\w*Deque|Queue|Stack|LinkedList)";

    final ValueFlow flow;
    private final Predicate<String> isComponent;
    private final List<NavigableSet<Integer>> bodies;

    /**
     * A loop over items.
     *
     * @param start its first instruction
     * @param item the instruction that gets each item
     */
    record Loop(AbstractInsnNode start, AbstractInsnNode item) {}

    /** @param isComponent whether a type, by its internal name, is that of handlers or strategies rather than data */
    Loops(MethodNode method, Predicate<String> isComponent) {
        this.flow = new ValueFlow(method);
        this.isComponent = type -> type.matches(FUNCTION) || isComponent.test(type);
        this.bodies = flow.paths.loops();
    }

    /** Whether a call in these methods is repeated, but only for each page, chunk or attempt. */
    public static boolean takesBatches(List<MethodNode> code, SourceSite site) {
        return code.stream().anyMatch(method -> {
            Loops loops = new Loops(method, type -> false);
            Type[] parameters = Type.getArgumentTypes(method.desc);
            boolean ofChunk = method.name.contains("lambda")
                    && parameters.length > 0
                    && parameters[parameters.length - 1].getInternalName().matches(CHUNK);
            return loops
                    .flow
                    .where(each -> each instanceof MethodInsnNode
                            && ValueFlow.siteOf(each).equals(site))
                    .stream()
                    .anyMatch(call -> loops.around(call).isEmpty() && (ofChunk || loops.takesBatches(call)));
        });
    }

    private boolean takesBatches(AbstractInsnNode call) {
        return bodies.stream()
                .filter(body -> body.contains(flow.indexOf(call)))
                .findFirst()
                .filter(body -> isOccasional(call)
                        || items(body).anyMatch(item -> typeOf(item).matches(CHUNK))
                        || (items(body).findAny().isEmpty() && !onlyCounts(body)))
                .isPresent();
    }

    /** Whether a loop has a plain counter, and does not turn that into an offset or a page. */
    private boolean onlyCounts(NavigableSet<Integer> body) {
        List<Integer> exits = flow.paths.exitsOf(body);
        return exits.size() == 1
                && flow.inputs(flow.code.get(exits.get(0))).anyMatch(Loops::isStep)
                && in(body).noneMatch(each -> each.getOpcode() == Opcodes.IMUL
                        || (each instanceof MethodInsnNode call && call.desc.contains("/Page")));
    }

    /** The loops that repeat a call for each item, the innermost first. */
    List<Loop> around(AbstractInsnNode call) {
        return bodies.stream()
                .filter(body -> flow.paths.goesOnAfter(flow.indexOf(call), body))
                .flatMap(body -> items(body)
                        .filter(item -> !item.equals(call) && isData(item, typeOf(item)) && isFor(call, item, body))
                        .limit(1)
                        .map(item -> new Loop(
                                in(body).filter(each -> each.getOpcode() >= 0)
                                        .findFirst()
                                        .orElse(item),
                                item)))
                .toList();
    }

    /** A call that ignores the item is repeated too, but a retry has only its delays as items. */
    private boolean isFor(AbstractInsnNode call, AbstractInsnNode item, NavigableSet<Integer> body) {
        return dependsOn(flow.inputs(call).toList(), Set.of(item))
                || (!isIndexed(item) && in(body).noneMatch(each -> calls(each, ".*", "sleep|parkNanos|delay")));
    }

    /** The instructions by which a loop, and not one inside it, gets its next element. */
    private Stream<AbstractInsnNode> items(NavigableSet<Integer> body) {
        Predicate<AbstractInsnNode> inside =
                each -> each.getOpcode() != Opcodes.NOP && body.contains(flow.indexOf(each));
        return in(body).filter(each -> isIndexed(each)
                ? flow.operand(each, 1).stream()
                        .anyMatch(index -> isStep(index) && inside.test(index) && isOwn(index, body))
                : advances(each)
                        && isOwn(each, body)
                        && flow.operand(each, 0).stream().noneMatch(inside));
    }

    private boolean isOwn(AbstractInsnNode each, NavigableSet<Integer> body) {
        return bodies.stream()
                .filter(some -> some.contains(flow.indexOf(each)))
                .findFirst()
                .equals(Optional.of(body));
    }

    private boolean advances(AbstractInsnNode each) {
        return calls(each, CURSOR, "next|nextElement|previous")
                || (calls(each, WORK_LIST, "(poll|pop|remove)(First|Last)?")
                        && flow.operand(each, 0).stream().allMatch(list -> list.getOpcode() == Opcodes.NEW));
    }

    private static boolean isIndexed(AbstractInsnNode each) {
        return (each.getOpcode() >= Opcodes.IALOAD && each.getOpcode() <= Opcodes.SALOAD)
                || (each instanceof MethodInsnNode call && call.name.equals("get") && call.desc.startsWith("(I)"));
    }

    private static boolean isStep(AbstractInsnNode each) {
        return (each instanceof IincInsnNode step && Math.abs(step.incr) == 1)
                || calls(each, "kotlin/collections/IntIterator", "nextInt");
    }

    private String typeOf(AbstractInsnNode item) {
        return flow
                .where(each -> each.getOpcode() == Opcodes.CHECKCAST
                        && flow.operand(each, 0).equals(Set.of(item)))
                .stream()
                .map(cast -> ((TypeInsnNode) cast).desc)
                .findFirst()
                .orElse("");
    }

    private boolean isData(AbstractInsnNode user, String type) {
        return isData(new Elements(flow).originOf(user, true), type);
    }

    private boolean isData(Elements.Origin origin, String type) {
        return !type.matches(CHUNK)
                && (origin == Elements.Origin.DATA || (origin == Elements.Origin.FIELD && !isComponent.test(type)));
    }

    /** The call that a lambda or method reference is passed to, perhaps inside a collector or comparator. */
    Optional<MethodInsnNode> consumerOf(AbstractInsnNode function) {
        return flow.where(each -> flow.inputs(each).anyMatch(function::equals)).stream()
                .filter(each -> flow.indexOf(each) > flow.indexOf(function))
                .findFirst()
                .flatMap(user -> user instanceof MethodInsnNode call
                                && !call.owner.matches("java/util/.*(Collectors|Comparator)")
                        ? Optional.of(call)
                        : consumerOf(user));
    }

    /**
     * Whether a call that runs a function for each element does so for items.
     *
     * @param body the function's code, if the project has it
     */
    boolean appliesToItems(InvokeDynamicInsnNode function, MethodInsnNode consumer, List<MethodNode> body) {
        boolean ofLibrary = consumer.owner.matches("java/.*|kotlin/.*");
        Elements.Origin origin = ofLibrary ? new Elements(flow).originOf(consumer, true) : Elements.Origin.DATA;
        return origin == Elements.Origin.COUNTER
                ? body.stream().anyMatch(Loops::picksItem)
                : isData(origin, elementOf(function));
    }

    /**
     * The same for a call whose function is unknown.
     *
     * @param flattened false if the function may itself be that of a {@code flatMap}
     */
    boolean iteratesItems(AbstractInsnNode call, boolean flattened) {
        String type = flow.inputs(call)
                .flatMap(each -> each instanceof InvokeDynamicInsnNode function
                                && MainCode.Target.of(each).isPresent()
                        ? Stream.of(elementOf(function))
                        : Stream.empty())
                .findFirst()
                .orElse("");
        return isData(new Elements(flow).originOf(call, flattened), type);
    }

    /** A map's values may be lists, but each has a key, so only a lone parameter counts. */
    private static String elementOf(InvokeDynamicInsnNode function) {
        Type[] parameters = ((Type) function.bsmArgs[2]).getArgumentTypes();
        return parameters.length == 1 ? parameters[0].getInternalName() : "";
    }

    private static boolean picksItem(MethodNode function) {
        List<AbstractInsnNode> code = List.of(function.instructions.toArray());
        return code.stream().anyMatch(Loops::isIndexed)
                && code.stream().noneMatch(each -> each.getOpcode() == Opcodes.IMUL);
    }

    /** Whether a call is only made to fill a variable once, or when a batch is full. */
    boolean isOccasional(AbstractInsnNode call) {
        return flow.code.subList(0, flow.indexOf(call)).stream()
                .anyMatch(each ->
                        each instanceof JumpInsnNode jump && (skipsIfFilled(jump, call) || waitsForBatch(jump, call)));
    }

    private boolean skipsIfFilled(JumpInsnNode jump, AbstractInsnNode call) {
        if (jump.getOpcode() != Opcodes.IFNONNULL || flow.indexOf(jump.label) < flow.indexOf(call)) {
            return false;
        }
        List<AbstractInsnNode> skipped = flow.code.subList(flow.indexOf(call), flow.indexOf(jump.label));
        Set<AbstractInsnNode> tested = flow.operand(jump, 0);
        boolean local = tested.stream().anyMatch(value -> value.getOpcode() == Opcodes.ACONST_NULL)
                && tested.stream().anyMatch(skipped::contains);
        return local
                || skipped.stream()
                        .anyMatch(each -> each instanceof FieldInsnNode put
                                && (put.getOpcode() == Opcodes.PUTFIELD || put.getOpcode() == Opcodes.PUTSTATIC)
                                && tested.stream().anyMatch(value -> isSame(value, put)));
    }

    private boolean waitsForBatch(JumpInsnNode jump, AbstractInsnNode call) {
        boolean decides = flow.indexOf(jump.label) > flow.indexOf(call) || leavesTurn(jump);
        boolean compares = jump.getOpcode() >= Opcodes.IF_ICMPEQ && jump.getOpcode() <= Opcodes.IF_ICMPLE;
        return decides
                && bodies.stream().noneMatch(body -> flow.paths.exitsOf(body).contains(flow.indexOf(jump)))
                && flow.inputs(jump)
                        .anyMatch(value -> value.getOpcode() == Opcodes.IREM
                                ? flow.operand(value, 0).stream()
                                        .flatMap(each -> flow.sourcesOf(each).stream())
                                        .anyMatch(each -> isStep(each) || isFilling(each))
                                : compares && isFilling(value));
    }

    /** Whether the branch that a jump skips is only a {@code return} or a {@code continue}. */
    private boolean leavesTurn(JumpInsnNode jump) {
        AbstractInsnNode next = jump.getNext();
        while (next != null && next.getOpcode() < 0) {
            next = next.getNext();
        }
        return flow.jumpsBack(jump)
                || (next != null && (next.getOpcode() == Opcodes.RETURN || next.getOpcode() == Opcodes.GOTO));
    }

    /** Whether it gets the size of a collection that the method adds to. */
    private boolean isFilling(AbstractInsnNode value) {
        return calls(value, "java/util/.*", "size")
                && flow.code.stream()
                        .filter(each -> calls(each, "java/util/.*", "add|put|offer"))
                        .flatMap(add -> flow.operand(add, 0).stream())
                        .anyMatch(list -> flow.operand(value, 0).stream().anyMatch(other -> isSame(list, other)));
    }

    private static boolean isSame(AbstractInsnNode one, AbstractInsnNode other) {
        return one.equals(other)
                || (one instanceof FieldInsnNode first
                        && other instanceof FieldInsnNode second
                        && first.name.equals(second.name));
    }

    /** Whether any of these values was computed from one of the sources, or was passed one by a call such as a setter. */
    boolean dependsOn(Collection<AbstractInsnNode> values, Set<AbstractInsnNode> sources) {
        Set<AbstractInsnNode> origins = new HashSet<>(sources);
        // a cursor is itself the current row
        sources.stream()
                .filter(each -> each instanceof MethodInsnNode call && call.desc.equals("()Z"))
                .forEach(next -> origins.addAll(flow.operand(next, 0)));
        Function<AbstractInsnNode, Stream<AbstractInsnNode>> setters = value -> flow.code.stream()
                .filter(each -> calls(each, ".*", "<init>|set.*|append")
                        && flow.operand(each, 0).contains(value));
        return !Collections.disjoint(
                origins, ValueFlow.closure(values, value -> Stream.concat(flow.inputs(value), setters.apply(value))));
    }

    private Stream<AbstractInsnNode> in(NavigableSet<Integer> body) {
        return body.stream().map(flow.code::get);
    }

    private static boolean calls(AbstractInsnNode each, String owner, String name) {
        return each instanceof MethodInsnNode call && call.name.matches(name) && call.owner.matches(owner);
    }
}
