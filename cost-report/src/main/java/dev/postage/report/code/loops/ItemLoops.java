package dev.postage.report.code.loops;

import dev.postage.report.code.classes.MainCode;
import dev.postage.report.code.classes.MainCode.Method;
import dev.postage.report.code.classes.ValueFlow;
import dev.postage.report.code.loops.LibraryApi.Effect;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;

/** Answers whether a call is made for each item. Not thread-safe. */
final class ItemLoops {
    private final MainLoops loops;
    private final Predicate<AbstractInsnNode> seenLooping;
    private final Set<AbstractInsnNode> reading;
    private final Map<Site, List<Loop>> found = new HashMap<>();

    /**
     * A loop over items.
     *
     * @param at its start, or the call that runs a function for each element
     * @param item what gets each item; empty if it is an argument of that function
     */
    record Loop(AbstractInsnNode at, Optional<AbstractInsnNode> item) {}

    /**
     * @param seenLooping whether tests have shown that a call is a loop
     * @param reading the calls that lead to a read
     */
    ItemLoops(MainLoops loops, Predicate<AbstractInsnNode> seenLooping, Set<AbstractInsnNode> reading) {
        this.loops = loops;
        this.seenLooping = seenLooping;
        this.reading = reading;
    }

    /** The loops of its method that repeat a site, the innermost first. Pages, retries and constants have no items. */
    List<Loop> around(Site site) {
        return found.computeIfAbsent(site, this::search);
    }

    private List<Loop> search(Site site) {
        List<Loop> all = new ArrayList<>();
        Method method = site.method();
        if (site.at() instanceof InvokeDynamicInsnNode function) {
            loops.of(method)
                    .consumerOf(function)
                    .filter(consumer -> iterates(consumer) && loops.appliesToItems(method, function, consumer))
                    .filter(consumer -> loops.of(method)
                            .consumerOf(consumer)
                            .filter(next -> has(Effect.SINGLE, next))
                            .isEmpty())
                    .ifPresent(consumer -> all.add(new Loop(consumer, Optional.empty())));
        } else if (seenLooping.test(site.at()) && loops.of(method).iteratesItems(site.at())) {
            all.add(new Loop(site.at(), Optional.empty()));
        }
        // this spares most methods the analysis of their values
        if (method.instructions().anyMatch(each -> ValueFlow.jumpsBack(method.node(), each))) {
            loops.of(method)
                    .around(site.at())
                    .forEach(loop -> all.add(new Loop(loop.start(), Optional.of(loop.item()))));
        }
        return all;
    }

    /** A helper's loop belongs to whoever passes it the function. */
    private boolean iterates(MethodInsnNode call) {
        MainCode.Target target = MainCode.Target.of(call).orElseThrow();
        return seenLooping.test(call)
                || LibraryApi.iterates(loops.code(), target)
                || loops.code().implementations(target).stream()
                        .anyMatch(helper ->
                                loops.of(helper).flow.code().stream().anyMatch(each -> runsArgument(helper, each)));
    }

    private boolean runsArgument(Method helper, AbstractInsnNode each) {
        Loops own = loops.of(helper);
        return each instanceof MethodInsnNode call
                && own.flow.inputs(call).anyMatch(ItemLoops::isFunctionArgument)
                && (LibraryApi.iterates(loops.code(), MainCode.Target.of(call).orElseThrow())
                        || !own.around(call).isEmpty());
    }

    private boolean has(Effect effect, AbstractInsnNode call) {
        return MainCode.Target.of(call)
                .flatMap(target -> LibraryApi.effectOf(loops.code(), target))
                .equals(Optional.of(effect));
    }

    private static boolean isFunctionArgument(AbstractInsnNode value) {
        return ValueFlow.isArgument(value)
                && Loops.typeName(value).matches("java/util/function/.*|kotlin/jvm/functions/.*");
    }

    /** The answer for a chain that starts in one of the loops {@link #around} its head. */
    Answer repeats(CallChain chain, Loop loop) {
        Site head = chain.head();
        ValueFlow flow = loops.of(head.method()).flow;
        if (chain.sites().stream().anyMatch(site -> loops.of(site.method()).isOccasional(site.at()))
                || flow.operand(head.at(), 0).stream()
                        .anyMatch(value -> !head.isFunction() && isFunctionArgument(value))
                || (chain.access().kind() == ItemCall.Kind.LAZY_ASSOCIATION && !loadsForItem(chain, loop))) {
            return Answer.NO;
        }
        Set<AbstractInsnNode> origins =
                loops.of(head.method()).originsOf(loop.item().orElse(loop.at()));
        boolean ofRows = loop.item().isEmpty() && has(Effect.QUERY, loop.at());
        if (ofRows
                || origins.stream()
                        .flatMap(each -> flow.sourcesOf(each).stream())
                        .anyMatch(reading::contains)) {
            return Answer.YES;
        }
        boolean state = !origins.isEmpty() && origins.stream().allMatch(each -> isState(flow, each));
        Answer unknown = Answer.unknown("whether the loop's elements grow with the data, or are settings or handlers");
        if (dispatches(chain, loop)) {
            return state ? Answer.NO : unknown;
        }
        // unlike an entity, a component keeps few of the application's data
        return state && loops.code().mentions(head.method().type().name, "springframework/stereotype/")
                ? unknown
                : Answer.YES;
    }

    /** Whether a value is a field of the method's own object, or comes from the getter of one. */
    private boolean isState(ValueFlow flow, AbstractInsnNode value) {
        boolean getter = value instanceof MethodInsnNode call
                && call.desc.startsWith("()")
                && loops.code().has(call.owner);
        return value.getOpcode() == Opcodes.NOP
                ? !ValueFlow.isArgument(value)
                : (getter || value.getOpcode() == Opcodes.GETFIELD || value.getOpcode() == Opcodes.GETSTATIC)
                        && flow.inputs(value).allMatch(owner -> isState(flow, owner) && !owner.equals(value));
    }

    /** Whether the way to the read starts with a call of the element itself, through an interface or abstract class. */
    private boolean dispatches(CallChain chain, Loop loop) {
        if (loop.item().isPresent()) {
            return callsHandler(chain.head(), loop.item().get());
        }
        boolean byReference = loops.of(chain.head().method())
                .flow
                .inputs(loop.at())
                .anyMatch(each -> each instanceof InvokeDynamicInsnNode function
                        && function.desc.startsWith("()")
                        && function.bsmArgs.length > 1
                        && function.bsmArgs[1] instanceof Handle body
                        && body.getTag() != Opcodes.H_INVOKESTATIC
                        && loops.isHandler(body.getOwner(), body.isInterface()));
        return byReference
                || chain.sites().stream().skip(1).limit(1).anyMatch(lambda -> {
                    List<AbstractInsnNode> parameters =
                            loops.of(lambda.method()).flow.parameters();
                    return !parameters.isEmpty() && callsHandler(lambda, parameters.getLast());
                });
    }

    private boolean callsHandler(Site site, AbstractInsnNode item) {
        ValueFlow flow = loops.of(site.method()).flow;
        return site.at() instanceof MethodInsnNode call
                && call.getOpcode() != Opcodes.INVOKESTATIC
                && loops.isHandler(call.owner, call.itf)
                && flow.operand(call, 0).stream()
                        .flatMap(receiver ->
                                receiver.getOpcode() == Opcodes.CHECKCAST ? flow.inputs(receiver) : Stream.of(receiver))
                        .anyMatch(item::equals);
    }

    /** An association of anything but the item is only loaded in the first iteration. */
    private boolean loadsForItem(CallChain chain, Loop loop) {
        Set<AbstractInsnNode> ofItem = loop.item().map(Set::of).orElse(Set.of());
        List<Site> sites = chain.sites();
        for (int i = 0; i + 1 < sites.size(); i++) {
            ofItem = parametersOfItem(sites.get(i), ofItem, sites.get(i + 1).method());
        }
        Loops last = loops.of(chain.last().method());
        return (sites.size() == 1 && loop.item().isEmpty())
                || last.dependsOn(last.flow.inputs(chain.last().at()).toList(), ofItem);
    }

    /** Which parameters of a callee depend on the item. A library in between may pass it as any of them. */
    private Set<AbstractInsnNode> parametersOfItem(Site call, Set<AbstractInsnNode> ofItem, Method callee) {
        Loops caller = loops.of(call.method());
        List<AbstractInsnNode> parameters = loops.of(callee).flow.parameters();
        int passed = call.target().name().equals(callee.node().name) ? passedBy(call, parameters.size()) : 0;
        return IntStream.range(0, parameters.size())
                .filter(index -> index >= passed || caller.dependsOn(caller.flow.operand(call.at(), index), ofItem))
                .mapToObj(parameters::get)
                .collect(Collectors.toSet());
    }

    /** A function only passes what it captures. */
    private static int passedBy(Site call, int parameters) {
        return call.at() instanceof InvokeDynamicInsnNode function ? Type.getArgumentCount(function.desc) : parameters;
    }
}
