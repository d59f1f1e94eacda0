package dev.postage.report.cost.code.loops;

import dev.postage.agent.counts.ReadPath;
import dev.postage.report.cost.code.classes.MainCode;
import dev.postage.report.cost.code.classes.ValueFlow;
import dev.postage.report.cost.lines.LineCost;
import dev.postage.report.runs.Items;
import dev.postage.report.runs.SourceNames;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;

/** Finds the loops over items on the call paths that the agent has recorded. Not thread-safe. */
public final class ItemCalls {
    private static final Pattern MEMOISING = Pattern.compile("kotlin\\.\\w*Lazy.*|com\\.google\\..*Memoizing.*"
            + "|org\\.springframework\\..*(SingletonSupplier|\\.Lazy)#.*");
    /** The agent counts these before the callee has a frame. */
    private static final String COUNTED_BY_CALLER = "execute.*|send.*";

    private final MainCode code;
    private final MainLoops allLoops;
    private final ReadKinds kinds;
    private final LoopItems items;

    private record Passed(MainCode.Method method, InvokeDynamicInsnNode function, MethodInsnNode consumer) {}

    private ItemCalls(MainLoops loops) {
        this.code = loops.code();
        this.allLoops = loops;
        this.kinds = new ReadKinds(loops, new DatabaseCalls(code));
        this.items = new LoopItems(loops);
    }

    /** Each call once for each loop around it, with the inner loops first. */
    public static List<ItemCall> in(Collection<ReadPath> paths, MainLoops loops) {
        ItemCalls search = new ItemCalls(loops);
        Map<List<Object>, ItemCall> all = new LinkedHashMap<>();
        paths.stream()
                // a statement says most about the call that runs it
                .sorted(Comparator.comparing(ReadPath::kind).thenComparing(ReadPath::line))
                .flatMap(path -> search.on(path).stream())
                .forEach(call -> all.computeIfAbsent(
                                List.of(call.reads(), call.loop(), call.lines(), call.callee()), any -> call)
                        .statements()
                        .addAll(call.statements()));
        return List.copyOf(all.values());
    }

    /** The lines of the main code on a path, the outermost first. */
    public static List<LineCost> linesOf(ReadPath path, MainLoops loops) {
        return placesOf(new ItemCalls(loops).framesOf(path));
    }

    private static List<LineCost> placesOf(List<PathFrame> frames) {
        return frames.stream()
                .flatMap(frame -> frame.call().map(frame.method()::placeOf).stream())
                .toList();
    }

    private List<ItemCall> on(ReadPath path) {
        List<PathFrame> frames = framesOf(path);
        if (frames.isEmpty() || frames.get(frames.size() - 1).call().isEmpty()) {
            return List.of();
        }
        PathFrame last = frames.get(frames.size() - 1);
        MainCode.Target callee = kinds.calleeOf(last);
        Optional<ItemCall.Kind> kind = kinds.kindOf(path, last, callee);
        List<ItemCall> found = new ArrayList<>();
        for (int i = frames.size() - 1; i >= 0 && kind.isPresent() && !isOccasional(frames.get(i)); i--) {
            List<PathFrame> inside = frames.subList(i, frames.size());
            for (PathLoop loop : loopsAt(frames, i, kind.get())) {
                if (kind.get() == ItemCall.Kind.LAZY_ASSOCIATION
                        ? items.loadsForItem(inside, loop)
                        : !items.dispatches(inside, loop)) {
                    found.add(describe(kind.get(), path, loop, inside, callee));
                }
            }
        }
        return found;
    }

    /** Frames that the class files don't have, such as those that a weaver has added, are left out. */
    private List<PathFrame> framesOf(ReadPath path) {
        return path.steps().stream()
                .flatMap(step -> code.methodsOf(step.className().replace('.', '/')).stream()
                        .filter(method -> method.node().name.equals(step.method()))
                        .flatMap(method -> step.line() == 0
                                ? Stream.of(new PathFrame(step, method, Optional.empty()))
                                : callsAt(step, method))
                        .limit(1))
                .toList();
    }

    /** A stack trace hides the class of a lambda, so the next frame of a function's call has another name. */
    private Stream<PathFrame> callsAt(ReadPath.Step step, MainCode.Method method) {
        List<MethodInsnNode> calls = Stream.of(method.node().instructions.toArray())
                .filter(each ->
                        each instanceof MethodInsnNode && ValueFlow.siteOf(each).line() == step.line())
                .map(MethodInsnNode.class::cast)
                .toList();
        List<MethodInsnNode> named = calls.stream()
                .filter(call -> step.callee().isEmpty()
                        ? call.name.matches(COUNTED_BY_CALLER)
                        : step.callee().endsWith("#" + call.name))
                .toList();
        return (named.isEmpty()
                        ? calls.stream().filter(call -> call.itf && !call.owner.matches("java/util/\\w*"))
                        : named.stream())
                // a line can have a loop, and make the same call inside and outside it
                .sorted(Comparator.comparing(
                                (MethodInsnNode call) -> !step.callee().startsWith(call.owner.replace('/', '.') + "#"))
                        .thenComparing(call -> !allLoops.of(method).around(call).isEmpty()))
                .map(call -> new PathFrame(step, method, Optional.of(call)));
    }

    private boolean isOccasional(PathFrame frame) {
        return MEMOISING.matcher(frame.step().callee()).matches()
                || frame.call()
                        .filter(allLoops.of(frame.method())::isOccasional)
                        .isPresent();
    }

    /**
     * The loops by which a frame repeats the rest of its path: that of the library which it calls, and then its own.
     */
    private List<PathLoop> loopsAt(List<PathFrame> frames, int index, ItemCall.Kind kind) {
        PathFrame frame = frames.get(index);
        Loops loops = allLoops.of(frame.method());
        List<PathLoop> found = new ArrayList<>();
        if (!frame.step().looped().isEmpty()) {
            boolean loading = kind == ItemCall.Kind.LAZY_ASSOCIATION && index == frames.size() - 1;
            List<Passed> passed =
                    loading ? List.of() : passed(frames, index, frame.step().looped());
            found.addAll(toItems(passed));
            frame.call()
                    .filter(call -> passed.isEmpty() && loops.iteratesItems(call, loading))
                    .ifPresent(call -> found.add(new PathLoop(frame.method(), call, Optional.empty())));
        }
        for (Loops.Loop loop : frame.call().map(loops::around).orElse(List.of())) {
            // a helper's loop belongs to whoever has passed it the function
            List<Passed> passed = passed(frames, index, frame.step().callee()).stream()
                    .filter(each -> code.has(each.consumer.owner)
                            && frames.stream()
                                    .limit(index)
                                    .anyMatch(outer -> outer.call().equals(Optional.of(each.consumer))))
                    .toList();
            found.addAll(
                    passed.isEmpty()
                            ? List.of(new PathLoop(frame.method(), loop.start(), Optional.of(loop.item())))
                            : toItems(passed));
        }
        return found;
    }

    /** Where a function is given to a loop or to a call on the path. A lambda may come from any method of its class. */
    private List<Passed> passed(List<PathFrame> frames, int index, String function) {
        Stream<MainCode.Method> creators = function.contains("lambda")
                ? code.methodsOf(function.substring(0, function.indexOf('#')).replace('.', '/')).stream()
                : IntStream.rangeClosed(0, index)
                        .mapToObj(back -> frames.get(index - back).method());
        return creators.flatMap(method -> method.functionsNamed(function)
                        .flatMap(each -> allLoops.of(method).consumerOf(each).stream()
                                .map(consumer -> new Passed(method, (InvokeDynamicInsnNode) each, consumer))))
                .filter(each -> LoopedReads.iterates(each.consumer)
                        || frames.stream().anyMatch(frame -> frame.call().equals(Optional.of(each.consumer))))
                .toList();
    }

    private List<PathLoop> toItems(List<Passed> passed) {
        return passed.stream()
                .filter(each -> allLoops.appliesToItems(each.method, each.function, each.consumer))
                .map(each -> new PathLoop(each.method, each.consumer, Optional.empty()))
                .limit(1)
                .toList();
    }

    private ItemCall describe(
            ItemCall.Kind kind, ReadPath path, PathLoop loop, List<PathFrame> inside, MainCode.Target callee) {
        Set<String> reading = Stream.concat(
                        inside.stream().flatMap(frame -> frame.call().flatMap(MainCode.Target::of).stream()),
                        Stream.of(callee))
                .filter(target -> !target.owner().matches(ReadKinds.LANGUAGE)
                        && (target.equals(callee) ? code.implementations(target).isEmpty() : !code.has(target.owner())))
                .map(MainCode.Target::qualifiedName)
                .collect(Collectors.toSet());
        Set<String> iterating = loop.item().isPresent()
                ? Set.of()
                : Set.of(MainCode.Target.of(loop.at()).orElseThrow().qualifiedName());
        return new ItemCall(
                kind,
                loop.method().placeOf(loop.at()),
                placesOf(inside),
                new TreeSet<>(
                        path.statement().isEmpty()
                                ? Set.of()
                                : Set.of(Items.redact("sql.statements", path.statement()))),
                SourceNames.withoutPackage(callee.owner().replace('/', '.')) + "." + callee.name(),
                new ItemCall.Clues(loop.method().family(), reading, iterating));
    }
}
