package dev.postage.report.cost.code;

import dev.postage.agent.counts.ReadPath;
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
import org.objectweb.asm.Handle;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;

/** Finds the loops over items on the call paths that the agent has recorded. Not thread-safe. */
public final class ItemCalls {
    private static final Pattern QUERY = Pattern.compile("(?is)(/\\*.*?\\*/|[\\s(])*(select|with|values)\\b.*");
    private static final Pattern NEW_KEY = Pattern.compile("(?i)nextval|next value for|last_insert_id|currval");
    private static final Pattern LAZY = Pattern.compile(
            "(java\\.(util|lang)|kotlin|org\\.hibernate\\.collection|.*\\.indirection)\\..*|.*(\\$HibernateProxy|_jvst|_hibernate_read).*");

    /** A batch is the remedy, and a reference loads nothing. */
    private static final Pattern HARMLESS = Pattern.compile("execute\\w*Batch|batchUpdate|flush|getReference.*|getOne");

    /** A lazy association that is loaded for many owners at once. */
    private static final Pattern FOR_MANY = Pattern.compile("(?i)\\b(in|any) ?\\(");

    private static final Pattern MEMOISING = Pattern.compile(
            "kotlin\\.\\w*Lazy.*|com\\.google\\..*Memoizing.*|org\\.springframework\\..*(SingletonSupplier|\\.Lazy)#.*");
    private static final String SENDS_DATA =
            "POST|PUT|PATCH|DELETE|post|patch|setDoOutput|.*/Http(Post|Put|Patch|Delete)";

    private static final String LANGUAGE = "java/(util|lang)/.*|kotlin/.*";

    /** The agent counts these before the callee has a frame. */
    private static final String COUNTED_BY_CALLER = "execute.*|send.*";

    private final MainCode code;

    /** @param call empty if code outside the project has run the stream */
    private record Frame(ReadPath.Step step, MainCode.Method method, Optional<AbstractInsnNode> call) {}

    /**
     * @param at the start of a loop, or the call that is given a function
     * @param item what gets each item; empty if the next frame has it as its last parameter
     */
    private record Found(MainCode.Method method, AbstractInsnNode at, Optional<AbstractInsnNode> item) {}

    private record Passed(MainCode.Method method, InvokeDynamicInsnNode function, MethodInsnNode consumer) {}

    private ItemCalls(MainCode code) {
        this.code = code;
    }

    /** Each call once for each loop around it, with the inner loops first. */
    public static List<ItemCall> in(Collection<ReadPath> paths, MainCode code) {
        ItemCalls search = new ItemCalls(code);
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
    public static List<LineCost> linesOf(ReadPath path, MainCode code) {
        return placesOf(new ItemCalls(code).framesOf(path));
    }

    private static List<LineCost> placesOf(List<Frame> frames) {
        return frames.stream()
                .flatMap(frame -> frame.call.map(frame.method::placeOf).stream())
                .toList();
    }

    private List<ItemCall> on(ReadPath path) {
        List<Frame> frames = framesOf(path);
        if (frames.isEmpty() || frames.get(frames.size() - 1).call.isEmpty()) {
            return List.of();
        }
        Frame last = frames.get(frames.size() - 1);
        MainCode.Target callee = calleeOf(last);
        Optional<ItemCall.Kind> kind = kindOf(path, last, callee);
        List<ItemCall> found = new ArrayList<>();
        for (int i = frames.size() - 1; i >= 0 && kind.isPresent() && !isOccasional(frames.get(i)); i--) {
            List<Frame> inside = frames.subList(i, frames.size());
            for (Found loop : loopsAt(frames, i, kind.get())) {
                if (kind.get() == ItemCall.Kind.LAZY_ASSOCIATION
                        ? loadsForItem(inside, loop)
                        : !dispatches(inside, loop)) {
                    found.add(describe(kind.get(), path, loop, inside, callee));
                }
            }
        }
        return found;
    }

    /** Frames that the class files don't have, such as those that a weaver has added, are left out. */
    private List<Frame> framesOf(ReadPath path) {
        return path.steps().stream()
                .flatMap(step -> code.methodsOf(step.className().replace('.', '/')).stream()
                        .filter(method -> method.node().name.equals(step.method()))
                        .flatMap(method -> step.line() == 0
                                ? Stream.of(new Frame(step, method, Optional.empty()))
                                : callsAt(step, method))
                        .limit(1))
                .toList();
    }

    /** A stack trace hides the class of a lambda, so the next frame of a function's call has another name. */
    private Stream<Frame> callsAt(ReadPath.Step step, MainCode.Method method) {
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
                        .thenComparing(
                                call -> !code.loopsOf(method).around(call).isEmpty()))
                .map(call -> new Frame(step, method, Optional.of(call)));
    }

    /** The method that the innermost frame calls, perhaps through a method reference. */
    private MainCode.Target calleeOf(Frame last) {
        MainCode.Target direct = MainCode.Target.of(last.call.orElseThrow()).orElseThrow();
        Stream<AbstractInsnNode> functions = last.step.looped().isEmpty()
                ? code.loopsOf(last.method).flow.inputs(last.call.orElseThrow())
                : functionsNamed(last.step.looped(), last.method);
        return functions
                .filter(each -> each instanceof InvokeDynamicInsnNode
                        && (direct.owner().matches(LANGUAGE)
                                || !last.step.looped().isEmpty()))
                .flatMap(each -> MainCode.Target.of(each).stream())
                .filter(target -> !target.name().contains("lambda"))
                .findFirst()
                .orElse(direct);
    }

    private Optional<ItemCall.Kind> kindOf(ReadPath path, Frame last, MainCode.Target callee) {
        if (HARMLESS.matcher(callee.name()).matches()
                && (path.kind() != ReadPath.Kind.SQL || !isQuery(path.statement()))) {
            return Optional.empty();
        }
        boolean ofLanguage = callee.owner().matches(LANGUAGE);
        ItemCall.Kind read = switch (path.kind()) {
            case HTTP -> ItemCall.Kind.REQUEST;
            case SQL ->
                ofLanguage
                                || (LAZY.matcher(last.step.looped().isEmpty() ? last.step.callee() : last.step.looped())
                                                .matches()
                                        && !code.usesDatabase(callee))
                        ? ItemCall.Kind.LAZY_ASSOCIATION
                        : ItemCall.Kind.QUERY;
            case LOOK_UP, MOCK -> ItemCall.Kind.QUERY;
        };
        boolean writes = (callee.writes() && !ofLanguage)
                || (path.kind() == ReadPath.Kind.SQL
                        && !isQuery(path.statement())
                        && !callee.name().equals("executeQuery"));
        boolean sendsData = path.kind() == ReadPath.Kind.HTTP
                && mentions(last.method, SENDS_DATA)
                && !mentions(last.method, "GET|.*/HttpGet");
        return Optional.of(writes || sendsData ? ItemCall.Kind.WRITE : read)
                .filter(kind -> kind != ItemCall.Kind.LAZY_ASSOCIATION
                        || !FOR_MANY.matcher(path.statement()).find())
                .filter(any -> path.kind() != ReadPath.Kind.MOCK || code.usesDatabase(callee));
    }

    /** Whether a method has a call, field, type or text with such a name. */
    private static boolean mentions(MainCode.Method method, String name) {
        return Stream.of(method.node().instructions.toArray())
                .anyMatch(each -> Loops.calls(each, ".*", name)
                        || Loops.calls(each, name, "<init>")
                        || (each instanceof FieldInsnNode field && field.name.matches(name))
                        || (each instanceof LdcInsnNode text
                                && text.cst.toString().matches(name)));
    }

    private static boolean isQuery(String statement) {
        return QUERY.matcher(statement).matches() && !NEW_KEY.matcher(statement).find();
    }

    private boolean isOccasional(Frame frame) {
        return MEMOISING.matcher(frame.step.callee()).matches()
                || frame.call.filter(code.loopsOf(frame.method)::isOccasional).isPresent();
    }

    /** The loops by which a frame repeats the rest of its path: that of the library which it calls, and then its own. */
    private List<Found> loopsAt(List<Frame> frames, int index, ItemCall.Kind kind) {
        Frame frame = frames.get(index);
        Loops loops = code.loopsOf(frame.method);
        List<Found> found = new ArrayList<>();
        if (!frame.step.looped().isEmpty()) {
            boolean loading = kind == ItemCall.Kind.LAZY_ASSOCIATION && index == frames.size() - 1;
            List<Passed> passed = loading ? List.of() : passed(frames, index, frame.step.looped());
            found.addAll(toItems(passed));
            frame.call
                    .filter(call -> passed.isEmpty() && loops.iteratesItems(call, loading))
                    .ifPresent(call -> found.add(new Found(frame.method, call, Optional.empty())));
        }
        for (Loops.Loop loop : frame.call.map(loops::around).orElse(List.of())) {
            // a helper's loop belongs to whoever has passed it the function
            List<Passed> passed = passed(frames, index, frame.step.callee()).stream()
                    .filter(each -> code.has(each.consumer.owner)
                            && frames.stream()
                                    .limit(index)
                                    .anyMatch(outer -> outer.call.equals(Optional.of(each.consumer))))
                    .toList();
            found.addAll(
                    passed.isEmpty()
                            ? List.of(new Found(frame.method, loop.start(), Optional.of(loop.item())))
                            : toItems(passed));
        }
        return found;
    }

    /** Where a function is given to a loop or to a call on the path. A lambda may come from any method of its class. */
    private List<Passed> passed(List<Frame> frames, int index, String function) {
        Stream<MainCode.Method> creators = function.contains("lambda")
                ? code.methodsOf(function.substring(0, function.indexOf('#')).replace('.', '/')).stream()
                : IntStream.rangeClosed(0, index).mapToObj(back -> frames.get(index - back).method);
        return creators.flatMap(method -> functionsNamed(function, method)
                        .flatMap(each -> code.loopsOf(method).consumerOf(each).stream()
                                .map(consumer -> new Passed(method, (InvokeDynamicInsnNode) each, consumer))))
                .filter(each -> LoopedReads.iterates(each.consumer)
                        || frames.stream().anyMatch(frame -> frame.call.equals(Optional.of(each.consumer))))
                .toList();
    }

    private List<Found> toItems(List<Passed> passed) {
        return passed.stream()
                .filter(each -> code.appliesToItems(each.method, each.function, each.consumer))
                .map(each -> new Found(each.method, each.consumer, Optional.empty()))
                .limit(1)
                .toList();
    }

    private static Stream<AbstractInsnNode> functionsNamed(String function, MainCode.Method method) {
        return Stream.of(method.node().instructions.toArray())
                .filter(each -> each instanceof InvokeDynamicInsnNode
                        && MainCode.Target.of(each)
                                .filter(target -> function.endsWith("#" + target.name()))
                                .isPresent());
    }

    /** Whether the loop calls each of some handlers, whose number does not grow with the data. */
    private boolean dispatches(List<Frame> inside, Found loop) {
        if (loop.item.isPresent()) {
            return callsHandler(inside.get(0), loop.item.get());
        }
        boolean byReference = code.loopsOf(loop.method)
                .flow
                .inputs(loop.at)
                .anyMatch(each -> each instanceof InvokeDynamicInsnNode function
                        && function.desc.startsWith("()")
                        && function.bsmArgs.length > 1
                        && function.bsmArgs[1] instanceof Handle body
                        && body.getTag() != Opcodes.H_INVOKESTATIC
                        && code.isHandler(body.getOwner(), body.isInterface()));
        return byReference
                || inside.stream().skip(1).limit(1).anyMatch(lambda -> {
                    List<AbstractInsnNode> parameters = code.loopsOf(lambda.method).flow.parameters;
                    return !parameters.isEmpty() && callsHandler(lambda, parameters.get(parameters.size() - 1));
                });
    }

    private boolean callsHandler(Frame frame, AbstractInsnNode item) {
        ValueFlow flow = code.loopsOf(frame.method).flow;
        return frame.call.orElseThrow() instanceof MethodInsnNode call
                && call.getOpcode() != Opcodes.INVOKESTATIC
                && code.isHandler(call.owner, call.itf)
                && flow.operand(call, 0).stream()
                        .flatMap(receiver ->
                                receiver.getOpcode() == Opcodes.CHECKCAST ? flow.inputs(receiver) : Stream.of(receiver))
                        .anyMatch(item::equals);
    }

    /** An association of anything else than the item is only loaded in the first turn. */
    private boolean loadsForItem(List<Frame> inside, Found loop) {
        Set<AbstractInsnNode> ofItem = loop.item.map(Set::of).orElse(Set.of());
        for (int i = loop.item.isPresent() ? 0 : 1; i < inside.size(); i++) {
            Frame frame = inside.get(i);
            Loops loops = code.loopsOf(frame.method);
            List<AbstractInsnNode> parameters = loops.flow.parameters;
            if (i > 0) {
                ofItem = itemParameters(
                        inside.get(i - 1),
                        ofItem,
                        parameters,
                        i == 1 && loop.item.isEmpty() ? (Loops.calls(loop.at, ".*Map", "forEach") ? 2 : 1) : 0);
            }
            if (!loops.dependsOn(loops.flow.inputs(frame.call.orElseThrow()).toList(), ofItem)) {
                return false;
            }
        }
        return true;
    }

    /**
     * Which parameters depend on the item, given what does so in the caller.
     *
     * @param fromLoop how many of them a library's loop passes; 0 if the caller is none
     */
    private Set<AbstractInsnNode> itemParameters(
            Frame caller, Set<AbstractInsnNode> ofItem, List<AbstractInsnNode> parameters, int fromLoop) {
        Loops loops = code.loopsOf(caller.method);
        boolean direct = caller.call
                .flatMap(MainCode.Target::of)
                .filter(target -> code.has(target.owner()))
                .isPresent();
        return IntStream.range(0, parameters.size())
                .filter(index -> fromLoop > 0
                        ? index >= parameters.size() - fromLoop
                        : !direct || loops.dependsOn(loops.flow.operand(caller.call.orElseThrow(), index), ofItem))
                .mapToObj(parameters::get)
                .collect(Collectors.toSet());
    }

    private ItemCall describe(
            ItemCall.Kind kind, ReadPath path, Found loop, List<Frame> inside, MainCode.Target callee) {
        Set<String> reading = Stream.concat(
                        inside.stream().flatMap(frame -> frame.call.flatMap(MainCode.Target::of).stream()),
                        Stream.of(callee))
                .filter(target -> !target.owner().matches(LANGUAGE)
                        && (target.equals(callee) ? code.implementations(target).isEmpty() : !code.has(target.owner())))
                .map(MainCode.Target::qualifiedName)
                .collect(Collectors.toSet());
        Set<String> iterating = MainCode.Target.of(loop.at)
                .filter(any -> loop.item.isEmpty())
                .map(target -> Set.of(target.qualifiedName()))
                .orElse(Set.of());
        return new ItemCall(
                kind,
                loop.method.placeOf(loop.at),
                placesOf(inside),
                new TreeSet<>(
                        path.statement().isEmpty()
                                ? Set.of()
                                : Set.of(Items.redact("sql.statements", path.statement()))),
                SourceNames.withoutPackage(callee.owner().replace('/', '.')) + "." + callee.name(),
                new ItemCall.Clues(loop.method.family(), reading, iterating));
    }
}
