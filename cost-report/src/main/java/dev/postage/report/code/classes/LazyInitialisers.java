package dev.postage.report.code.classes;

import dev.postage.agent.counts.SourceSite;
import dev.postage.agent.library.LambdaOwners;
import dev.postage.report.runs.SourceNames;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;

/** Finds the code that may fill a static field on first use. Methods go by their {@code package.Class#method}. */
public final class LazyInitialisers {
    private static final Set<Integer> PUTS = Set.of(Opcodes.PUTSTATIC, Opcodes.PUTFIELD);
    private static final String FILLS = "(put|add|set|load|compareAnd|getAnd).*";
    private static final Pattern MEMOISERS =
            Pattern.compile(".*(#(computeIfAbsent|updateAndGet|memoize|lazy|withInitial)|(Lazy|Memo)\\w*#(<init>|of))");

    /** By the name of each method, and of each lambda. */
    private final Map<String, List<Body>> methods = new HashMap<>();

    /** By the name of an interface's method, those that implement it. */
    private final Map<String, List<String>> implementations = new HashMap<>();

    /** @param method for a lambda, the method around it */
    private record Body(String method, ValueFlow flow, boolean ofSingleton) {}

    /**
     * A branch that changes the field which its condition reads, or a function whose result such a field keeps.
     *
     * @param settles whether the code alone suggests that it runs once: it neither counts nor resets what it tests
     * @param hasAllLoops whether it has loops, and the rest of its method has none
     * @param lookUps the calls with which its condition looks for an argument in a cache; empty if it uses no argument
     */
    public record Block(String method, Calls calls, boolean settles, boolean hasAllLoops, Set<SourceSite> lookUps) {}

    /**
     * The calls that a block makes.
     *
     * @param mostRuns how often one run can make each call outside loops that no other code on its line makes
     * @param reached the methods that it calls, directly or not
     */
    public record Calls(
            Set<SourceSite> sites, Set<SourceSite> outsideLoops, Map<SourceSite, Long> mostRuns, Set<String> reached) {}

    /** Reads the methods that ran. */
    public LazyInitialisers(List<CompiledClass> classes, Set<String> ran) {
        for (CompiledClass type : classes) {
            LambdaOwners owners = new LambdaOwners(type.bytes());
            var node = type.parse();
            boolean singleton = node.fields.stream()
                    .anyMatch(own -> (own.access & Opcodes.ACC_STATIC) != 0 && own.desc.contains(node.name + ";"));
            for (MethodNode method : node.methods) {
                String owner =
                        nameOf(node.name, owners.of(method.name, method.desc).split("\\.", 2)[0]);
                if (ran.contains(owner) || method.name.equals("<clinit>")) {
                    methods.computeIfAbsent(nameOf(node.name, method.name), _ -> new ArrayList<>())
                            .add(new Body(owner, new ValueFlow(method), singleton));
                    node.interfaces.stream()
                            .filter(name -> !name.startsWith("java/"))
                            .forEach(name -> implementations
                                    .computeIfAbsent(nameOf(name, method.name), _ -> new ArrayList<>())
                                    .add(owner));
                }
            }
        }
    }

    /** The candidates. Only the counts can show that one ran just once. */
    public Stream<Block> blocks() {
        return bodies(methods.keySet().stream())
                .flatMap(body -> body.flow.code().stream().flatMap(each -> blocksAt(each, body)));
    }

    private Stream<Block> blocksAt(AbstractInsnNode each, Body body) {
        if (each instanceof MethodInsnNode call && keepsResult(call, body)) {
            return callees(body.flow.inputs(call).toList())
                    .flatMap(name -> bodies(Stream.of(name))
                            .map(function -> block(
                                    function, function.flow.code(), List.of(name), /* settles= */ true, Set.of())));
        }
        List<List<AbstractInsnNode>> branches = body.flow.branchesOf(each);
        return branches.isEmpty() ? Stream.empty() : guardedBy(each, branches, body);
    }

    private static boolean keepsResult(MethodInsnNode call, Body body) {
        if (call.name.endsWith("ElseGet")) {
            List<AbstractInsnNode> inputs = body.flow.sourcesOf(call);
            return fields(inputs, body, false)
                    .anyMatch(fields(body.flow.code(), body, true).toList()::contains);
        }
        return MEMOISERS.matcher(call.owner + "#" + call.name).matches()
                && (body.method.endsWith("<clinit>")
                        || fields(body.flow.inputs(call).toList(), body, false).count() > 0);
    }

    private Stream<Block> guardedBy(AbstractInsnNode jump, List<List<AbstractInsnNode>> branches, Body body) {
        List<AbstractInsnNode> test = body.flow.sourcesOf(jump);
        Set<String> tested = withCallees(test, body, false).collect(Collectors.toSet());
        boolean hasKey = test.stream().anyMatch(ValueFlow::isArgument);
        if (tested.isEmpty()) {
            return Stream.empty();
        }
        boolean testSets = fields(test, body, true).findAny().isPresent();
        List<AbstractInsnNode> stores = body.flow.where(each -> PUTS.contains(each.getOpcode())
                && fields(List.of(each), body, true).anyMatch(tested::contains));
        boolean settles = stores.size() <= 1
                && stores.stream()
                        .flatMap(body.flow::inputs)
                        .noneMatch(value -> value.getOpcode() >= Opcodes.IADD && value.getOpcode() <= Opcodes.LXOR);
        Set<SourceSite> lookUps = hasKey ? CacheLookUps.sitesIn(test) : Set.of();
        return (hasKey ? CacheLookUps.missOf(jump, body.flow).stream() : branches.stream())
                .filter(branch -> testSets
                        || withCallees(branch, body, true).anyMatch(tested::contains)
                        || stores.stream().flatMap(body.flow::inputs).anyMatch(branch::contains))
                .map(branch -> block(body, branch, implementationsIn(branch), settles, lookUps));
    }

    private List<String> implementationsIn(List<AbstractInsnNode> code) {
        return code.stream()
                .map(each -> implementations.getOrDefault(ValueFlow.siteOf(each).callee(), List.of()))
                .filter(names -> names.size() == 1)
                .flatMap(List::stream)
                .toList();
    }

    /** @param entered further methods that run whenever it does */
    private Block block(
            Body body, List<AbstractInsnNode> code, List<String> entered, boolean settles, Set<SourceSite> lookUps) {
        Set<SourceSite> sites = Stream.concat(
                        code.stream().map(ValueFlow::siteOf),
                        entered.stream().map(name -> new SourceSite("", 0, "", name)))
                .collect(Collectors.toSet());
        Set<SourceSite> outsideLoops = new HashSet<>(sites);
        code.stream()
                .filter(each -> body.flow.loopsAround(each).anyMatch(loop -> code.contains(loop.getFirst())))
                .forEach(each -> outsideLoops.remove(ValueFlow.siteOf(each)));
        Set<String> reached = ValueFlow.closure(
                Stream.concat(entered.stream(), callees(code)).toList(),
                name -> bodies(Stream.of(name)).flatMap(callee -> callees(callee.flow.code())));
        List<AbstractInsnNode> loops = Stream.concat(Stream.of(body), bodies(Stream.of(body.method)))
                .flatMap(each -> each.flow.where(each.flow::jumpsBack).stream())
                .toList();
        Calls calls = new Calls(sites, outsideLoops, mostRuns(body, code, outsideLoops), reached);
        return new Block(body.method, calls, settles, !loops.isEmpty() && code.containsAll(loops), lookUps);
    }

    private static Map<SourceSite, Long> mostRuns(
            Body body, List<AbstractInsnNode> code, Set<SourceSite> outsideLoops) {
        Map<SourceSite, Long> inMethod = countSites(body.flow.code());
        Map<SourceSite, Long> runs = countSites(code);
        runs.keySet().retainAll(outsideLoops);
        runs.entrySet().retainAll(inMethod.entrySet());
        return runs;
    }

    private static Map<SourceSite, Long> countSites(List<AbstractInsnNode> code) {
        return code.stream()
                .filter(MethodInsnNode.class::isInstance)
                .collect(Collectors.groupingBy(ValueFlow::siteOf, HashMap::new, Collectors.counting()));
    }

    /** The fields that some code and its direct callees either write or read. */
    private Stream<String> withCallees(List<AbstractInsnNode> code, Body body, boolean written) {
        Stream<String> below = bodies(callees(code)).flatMap(each -> fields(each.flow.code(), each, written));
        return Stream.concat(fields(code, body, written), below);
    }

    /** The fields in this code that exist once in a JVM. */
    private static Stream<String> fields(List<AbstractInsnNode> code, Body body, boolean written) {
        Stream<AbstractInsnNode> filled = code.stream()
                .filter(each -> each instanceof MethodInsnNode call && call.name.matches(FILLS))
                .flatMap(call -> body.flow.operand(call, 0).stream());
        return Stream.concat(filled, code.stream().filter(each -> !written || PUTS.contains(each.getOpcode())))
                .filter(FieldInsnNode.class::isInstance)
                .filter(each -> body.ofSingleton || each.getOpcode() <= Opcodes.PUTSTATIC)
                .map(each -> nameOf(((FieldInsnNode) each).owner, ((FieldInsnNode) each).name));
    }

    private Stream<Body> bodies(Stream<String> names) {
        return names.flatMap(name -> methods.getOrDefault(name, List.of()).stream());
    }

    private Stream<String> callees(List<AbstractInsnNode> code) {
        List<String> names = new ArrayList<>();
        for (AbstractInsnNode each : code) {
            if (each instanceof MethodInsnNode call) {
                String name = nameOf(call.owner, call.name);
                names.addAll(implementations.getOrDefault(name, List.of(name)));
            } else {
                MainCode.Target.of(each).ifPresent(lambda -> names.add(nameOf(lambda.owner(), lambda.name())));
            }
        }
        return names.stream();
    }

    private static String nameOf(String type, String member) {
        return SourceNames.stable(type.replace('/', '.')) + "#" + member;
    }
}
