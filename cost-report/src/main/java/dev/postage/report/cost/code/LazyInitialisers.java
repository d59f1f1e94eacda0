package dev.postage.report.cost.code;

import dev.postage.agent.counts.SourceSite;
import dev.postage.agent.library.LambdaOwners;
import dev.postage.report.runs.SourceNames;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.JumpInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;

/** Finds the code that may fill a static field on first use. Methods go by their {@code package.Class#method}. */
public final class LazyInitialisers {
    private static final Set<Integer> PUTS = Set.of(Opcodes.PUTSTATIC, Opcodes.PUTFIELD);
    private static final String FILLS = "(put|add|set|load|compareAnd|getAnd).*";
    private static final Set<String> MEMOISERS = Set.of("computeIfAbsent", "updateAndGet", "memoize", "lazy");

    /** By the name of each method, and of each lambda. */
    private final Map<String, List<Body>> methods = new HashMap<>();

    /** @param method for a lambda, the method around it */
    private record Body(String method, ValueFlow flow, boolean ofSingleton) {}

    /**
     * A branch that changes the field which its condition reads, or a function whose result such a field keeps.
     *
     * @param reached the methods that it calls, directly or not
     */
    public record Block(String method, Set<SourceSite> sites, Set<SourceSite> outsideLoops, Set<String> reached) {}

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
                    methods.computeIfAbsent(nameOf(node.name, method.name), any -> new ArrayList<>())
                            .add(new Body(owner, new ValueFlow(method), singleton));
                }
            }
        }
    }

    /** The candidates. Only the counts can show that one ran just once. */
    public Stream<Block> blocks() {
        return bodies(methods.keySet().stream())
                .flatMap(body -> body.flow.code.stream().flatMap(each -> blocksAt(each, body)));
    }

    private Stream<Block> blocksAt(AbstractInsnNode each, Body body) {
        if (each instanceof MethodInsnNode call && MEMOISERS.contains(call.name)) {
            List<AbstractInsnNode> inputs = body.flow.inputs(call).toList();
            if (body.method.endsWith("<clinit>") || fields(inputs, body, false).count() > 0) {
                return bodies(callees(inputs)).map(function -> block(function, function.flow.code));
            }
        }
        return each instanceof JumpInsnNode jump ? guardedBy(jump, body) : Stream.empty();
    }

    private Stream<Block> guardedBy(JumpInsnNode jump, Body body) {
        ValueFlow flow = body.flow;
        List<AbstractInsnNode> test = List.copyOf(ValueFlow.<AbstractInsnNode>closure(Set.of(jump), flow::inputs));
        Set<String> tested = withCallees(test, body, false).collect(Collectors.toSet());
        int start = flow.indexOf(jump);
        int target = flow.indexOf(jump.label);
        if (tested.isEmpty() || target < start || test.stream().anyMatch(ValueFlow::isArgument)) {
            return Stream.empty();
        }
        AbstractInsnNode last = jump.label.getPrevious();
        boolean returns = last.getOpcode() >= Opcodes.IRETURN && last.getOpcode() <= Opcodes.RETURN;
        int end = last instanceof JumpInsnNode skip ? Math.max(target, flow.indexOf(skip.label)) : target;
        boolean testSets = fields(test, body, true).findAny().isPresent();
        return Stream.of(flow.code.subList(start, target), flow.code.subList(target, returns ? flow.code.size() : end))
                .filter(branch -> testSets || withCallees(branch, body, true).anyMatch(tested::contains))
                .map(branch -> block(body, branch));
    }

    private Block block(Body body, List<AbstractInsnNode> code) {
        Set<SourceSite> sites = code.stream().map(ValueFlow::siteOf).collect(Collectors.toSet());
        Set<SourceSite> outsideLoops = new HashSet<>(sites);
        code.stream()
                .filter(each -> body.flow.loopsAround(each).anyMatch(loop -> code.contains(loop.get(0))))
                .forEach(each -> outsideLoops.remove(ValueFlow.siteOf(each)));
        Set<String> reached = ValueFlow.closure(
                callees(code).toList(), name -> bodies(Stream.of(name)).flatMap(callee -> callees(callee.flow.code)));
        return new Block(body.method, sites, outsideLoops, reached);
    }

    /** The fields that some code and its direct callees access in one way. */
    private Stream<String> withCallees(List<AbstractInsnNode> code, Body body, boolean written) {
        Stream<String> below = bodies(callees(code)).flatMap(each -> fields(each.flow.code, each, written));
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

    private static Stream<String> callees(List<AbstractInsnNode> code) {
        return code.stream().mapMulti((each, names) -> {
            if (each instanceof MethodInsnNode call) {
                names.accept(nameOf(call.owner, call.name));
            } else if (each instanceof InvokeDynamicInsnNode call
                    && call.bsmArgs.length > 1
                    && call.bsmArgs[1] instanceof Handle lambda) {
                names.accept(nameOf(lambda.getOwner(), lambda.getName()));
            }
        });
    }

    private static String nameOf(String type, String member) {
        return SourceNames.stable(type.replace('/', '.')) + "#" + member;
    }
}
