package dev.postage.report.code.loops;

import dev.postage.agent.counts.SourceSite;
import dev.postage.report.code.classes.ValueFlow;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.IincInsnNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.TypeInsnNode;

/**
 * Distinguishes the loops of one method that repeat a call for each item from those that don't grow with the data.
 *
 * <p>A loop is over pages or attempts if it takes no element from a collection, or ends once the call succeeds. It is
 * over chunks if its elements are collections, its index skips elements, or it fills and empties a batch, so a read for
 * each list in a list of lists passes too. Enums, elements that are written out, and static fields with upper-case
 * names are constants. Elements that come from a query are always items.
 */
public final class Loops {
    private static final String CHUNK = "java/util/(\\w*List|\\w*Set|Collection)|java/lang/Iterable|.*/(Page|Slice)";
    private static final String CURSOR = ".*(Iterator|Enumeration|ResultSet|RowSet|Cursor)";
    private static final String WORK_LIST = "java/util/(\\w*Deque|Queue|Stack|LinkedList)";

    private static final Map<String, Pattern> PATTERNS = new ConcurrentHashMap<>();

    final ValueFlow flow;
    private final Elements elements;
    private final Predicate<String> isEnum;
    private final List<NavigableSet<Integer>> bodies;
    private final Map<AbstractInsnNode, List<AbstractInsnNode>> setters = new HashMap<>();
    private final Map<AbstractInsnNode, Boolean> occasional = new HashMap<>();

    /**
     * A loop over items.
     *
     * @param start its first instruction
     * @param item the instruction that gets each item
     */
    record Loop(AbstractInsnNode start, AbstractInsnNode item) {}

    /**
     * @param isEnum whether the type with this internal name is an enum
     * @param isConstant whether a field or a method of the project only ever gives constants
     */
    Loops(MethodNode method, Predicate<String> isEnum, Predicate<AbstractInsnNode> isConstant) {
        this.flow = new ValueFlow(method);
        this.elements = new Elements(flow, isConstant);
        this.isEnum = isEnum;
        this.bodies = flow.paths().loops();
        flow.where(each -> each.getOpcode() == Opcodes.AASTORE || calls(each, ".*", "<init>|set.*|append|put|add.*"))
                .forEach(setter -> flow.operand(setter, 0)
                        .forEach(value -> setters.computeIfAbsent(value, _ -> new ArrayList<>())
                                .add(setter)));
    }

    /** Whether a call in these methods is repeated, but only for each page, chunk or attempt. */
    public static boolean takesBatches(List<MethodNode> code, SourceSite site) {
        return code.stream().anyMatch(method -> {
            Loops loops = new Loops(method, _ -> false, _ -> false);
            Type[] parameters = Type.getArgumentTypes(method.desc);
            boolean ofChunk = method.name.contains("lambda")
                    && parameters.length > 0
                    && parameters[parameters.length - 1].getInternalName().matches(CHUNK);
            return loops.flow.code().stream()
                    .filter(each -> each instanceof MethodInsnNode
                            && ValueFlow.siteOf(each).equals(site))
                    .anyMatch(call -> loops.around(call).isEmpty() && (ofChunk || loops.takesBatches(call)));
        });
    }

    private boolean takesBatches(AbstractInsnNode call) {
        return innermostAround(call)
                .filter(body -> isOccasional(call)
                        || items(body).anyMatch(item -> typeOf(item).matches(CHUNK))
                        || (items(body).findAny().isEmpty() && !onlyCounts(body)))
                .isPresent();
    }

    /** Whether a loop has a plain counter, and does not turn that into an offset or a page. */
    private boolean onlyCounts(NavigableSet<Integer> body) {
        List<Integer> exits = flow.paths().exitsOf(body);
        return exits.size() == 1
                && flow.inputs(flow.code().get(exits.getFirst())).anyMatch(Loops::isStep)
                && in(body).noneMatch(each -> each.getOpcode() == Opcodes.IMUL
                        || (each instanceof MethodInsnNode call && call.desc.contains("/Page")));
    }

    /** The loops that repeat a call for each item, the innermost first. */
    List<Loop> around(AbstractInsnNode call) {
        List<Loop> around = new ArrayList<>();
        boolean movesCursor = calls(call, CURSOR, "hasNext|hasMoreElements|next|nextElement");
        for (NavigableSet<Integer> body : bodies) {
            if (!movesCursor && flow.paths().loopContinuesAfter(flow.indexOf(call), body)) {
                items(body)
                        .filter(item -> isData(item, typeOf(item)) && isFor(call, item, body))
                        .findFirst()
                        .ifPresent(item -> around.add(new Loop(startOf(body).orElse(item), item)));
            }
        }
        return around;
    }

    private Optional<AbstractInsnNode> startOf(NavigableSet<Integer> body) {
        return in(body).filter(each -> each.getOpcode() >= 0).findFirst();
    }

    private Optional<NavigableSet<Integer>> innermostAround(AbstractInsnNode each) {
        return bodies.stream().filter(body -> body.contains(flow.indexOf(each))).findFirst();
    }

    /** A call that ignores the item is repeated too, but a retry has only its delays as items. */
    private boolean isFor(AbstractInsnNode call, AbstractInsnNode item, NavigableSet<Integer> body) {
        boolean retries = in(body).anyMatch(each -> calls(each, ".*", "sleep|parkNanos|delay"))
                || flow.paths().exitsOf(body).stream()
                        .anyMatch(exit -> flow.sourcesOf(flow.code().get(exit)).contains(call));
        return dependsOn(flow.inputs(call).toList(), Set.of(item)) || (!isIndexed(item) && !retries);
    }

    /** The instructions by which a loop, and not one inside it, gets its next element. */
    private Stream<AbstractInsnNode> items(NavigableSet<Integer> body) {
        Predicate<AbstractInsnNode> inside =
                each -> each.getOpcode() != Opcodes.NOP && body.contains(flow.indexOf(each));
        return in(body).filter(each -> isIndexed(each)
                ? flow.operand(each, 1).stream()
                                .anyMatch(index -> isStep(index) && inside.test(index) && isOwn(index, body))
                        && isBounded(each, body)
                : advances(each)
                        && isOwn(each, body)
                        && flow.operand(each, 0).stream().noneMatch(inside));
    }

    /**
     * Whether a loop over an index ends at a collection's size. Unlike a client's {@code getPage(int)}, a collection's
     * method has a loop that ends at that collection's size.
     */
    private boolean isBounded(AbstractInsnNode get, NavigableSet<Integer> body) {
        return !(get instanceof MethodInsnNode call)
                || call.owner.startsWith("java/")
                || flow.code().subList(0, body.last()).stream()
                        .anyMatch(each -> calls(each, ".*", "size|length|getLength")
                                && ((MethodInsnNode) each).owner.equals(call.owner));
    }

    private boolean isOwn(AbstractInsnNode each, NavigableSet<Integer> body) {
        return innermostAround(each).equals(Optional.of(body));
    }

    private boolean advances(AbstractInsnNode each) {
        return calls(each, CURSOR, "next|nextElement|previous")
                || (calls(each, WORK_LIST, "(poll|pop|remove)(First|Last)?")
                        && flow.operand(each, 0).stream().allMatch(list -> list.getOpcode() == Opcodes.NEW));
    }

    private static boolean isIndexed(AbstractInsnNode each) {
        return (each.getOpcode() >= Opcodes.IALOAD && each.getOpcode() <= Opcodes.SALOAD)
                || (each instanceof MethodInsnNode call && call.name.startsWith("get") && call.desc.startsWith("(I)"));
    }

    private static boolean isStep(AbstractInsnNode each) {
        return (each instanceof IincInsnNode step && Math.abs(step.incr) == 1)
                || calls(each, "kotlin/collections/IntIterator", "nextInt");
    }

    private String typeOf(AbstractInsnNode item) {
        return flow.code().stream()
                .filter(each -> each.getOpcode() == Opcodes.CHECKCAST
                        && flow.operand(each, 0).equals(Set.of(item)))
                .map(Loops::typeName)
                .findFirst()
                .orElse(typeName(item));
    }

    private boolean isData(AbstractInsnNode user, String type) {
        return isData(elements.originOf(flow.operand(user, 0), true), type);
    }

    private boolean isData(Elements.Origin origin, String type) {
        return origin == Elements.Origin.DATA && !type.matches(CHUNK) && !isEnum.test(type);
    }

    /** Whether an instruction's operand is a collection of constants. */
    boolean hasConstants(AbstractInsnNode user, int operand) {
        return elements.originOf(flow.operand(user, operand), true) == Elements.Origin.CONSTANTS;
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
        boolean ofLibrary = consumer.owner.matches("(java|kotlin|com/google/common)/.*");
        Elements.Origin origin = ofLibrary ? elements.originOf(flow.operand(consumer, 0), true) : Elements.Origin.DATA;
        return origin == Elements.Origin.COUNTER
                ? body.stream().anyMatch(Loops::picksItem)
                : isData(origin, elementOf(function));
    }

    /**
     * Whether a call whose function is unknown iterates over items. Such a call may load the lazy collections of a
     * {@code flatMap}.
     */
    boolean iteratesItems(AbstractInsnNode call) {
        return isData(elements.originOf(flow.operand(call, 0), false), "");
    }

    /** What gives the elements that an instruction gets, or that it runs a function for. */
    Set<AbstractInsnNode> originsOf(AbstractInsnNode user) {
        return elements.rootsOf(flow.operand(user, 0), true).collect(Collectors.toSet());
    }

    /** The internal name of the type that an instruction creates, casts to, returns or stands for; empty for others. */
    static String typeName(AbstractInsnNode value) {
        return value instanceof MethodInsnNode call
                ? Type.getReturnType(call.desc).getInternalName()
                : value instanceof TypeInsnNode type ? type.desc : "";
    }

    /**
     * The type of the element that a function takes. A map's values may be lists, but each has a key, so only a lone
     * parameter counts.
     */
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
        int start = innermostAround(call).map(NavigableSet::first).orElse(0);
        return occasional.computeIfAbsent(call, _ -> new Guards(flow, call, start).makeOccasional());
    }

    /**
     * Whether any of these values was computed from one of the sources, or got one by a setter or an array store.
     */
    boolean dependsOn(Collection<AbstractInsnNode> values, Set<AbstractInsnNode> sources) {
        Set<AbstractInsnNode> origins = new HashSet<>(sources);
        // a cursor is itself the current row
        sources.stream()
                .filter(each -> each instanceof MethodInsnNode call && call.desc.equals("()Z"))
                .forEach(next -> origins.addAll(flow.operand(next, 0)));
        return !Collections.disjoint(
                origins,
                ValueFlow.closure(
                        values,
                        value -> Stream.concat(flow.inputs(value), setters.getOrDefault(value, List.of()).stream())));
    }

    private Stream<AbstractInsnNode> in(NavigableSet<Integer> body) {
        return body.stream().map(flow.code()::get);
    }

    static boolean calls(AbstractInsnNode each, String owner, String name) {
        return each instanceof MethodInsnNode call && matches(call.name, name) && matches(call.owner, owner);
    }

    /** As {@link String#matches}, for one of a few patterns. Compiling them took most of the time. */
    static boolean matches(String text, String pattern) {
        return PATTERNS.computeIfAbsent(pattern, Pattern::compile).matcher(text).matches();
    }
}
