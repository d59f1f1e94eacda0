package dev.postage.report.code.classes;

import dev.postage.agent.counts.SourceSite;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.JumpInsnNode;
import org.objectweb.asm.tree.LabelNode;
import org.objectweb.asm.tree.LineNumberNode;
import org.objectweb.asm.tree.LookupSwitchInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.TableSwitchInsnNode;
import org.objectweb.asm.tree.TypeInsnNode;
import org.objectweb.asm.tree.analysis.Analyzer;
import org.objectweb.asm.tree.analysis.AnalyzerException;
import org.objectweb.asm.tree.analysis.SourceInterpreter;
import org.objectweb.asm.tree.analysis.SourceValue;

/** Finds the instructions that produce each operand in a method, looking through local variables. */
public final class ValueFlow extends SourceInterpreter {
    private final List<AbstractInsnNode> code;
    private final ControlFlow paths = new ControlFlow();
    private final List<AbstractInsnNode> parameters = new ArrayList<>();
    private final MethodNode method;
    private final Map<AbstractInsnNode, List<? extends SourceValue>> operands = new HashMap<>();

    /** Analyses a method. If it cannot be verified, its instructions have no known operands. */
    public ValueFlow(MethodNode method) {
        super(ASM9);
        this.method = method;
        code = List.of(method.instructions.toArray());
        try {
            new Analyzer<>(this) {
                @Override
                protected void newControlFlowEdge(int from, int to) {
                    paths.add(from, to, false);
                }

                @Override
                protected boolean newControlFlowExceptionEdge(int from, int to) {
                    paths.add(from, to, true);
                    return true;
                }
            }.analyze("this", method);
        } catch (AnalyzerException _) {
            operands.clear();
        }
    }

    /** The method's instructions, including labels and line numbers. */
    public List<AbstractInsnNode> code() {
        return code;
    }

    /** The edges between those instructions. */
    public ControlFlow paths() {
        return paths;
    }

    /** What stands for each parameter, starting with the receiver. */
    public List<AbstractInsnNode> parameters() {
        return parameters;
    }

    /** What may have produced an operand, counted from 0. A parameter is a {@code NOP} that names its type. */
    public Set<AbstractInsnNode> operand(AbstractInsnNode user, int index) {
        List<? extends SourceValue> all = operands.getOrDefault(user, List.of());
        return index < all.size() ? all.get(index).insns : Set.of();
    }

    /** The instructions that may have produced any operand of an instruction. */
    public Stream<AbstractInsnNode> inputs(AbstractInsnNode user) {
        return operands.getOrDefault(user, List.of()).stream().flatMap(value -> value.insns.stream());
    }

    /** The code of each loop around an instruction. */
    public Stream<List<AbstractInsnNode>> loopsAround(AbstractInsnNode inner) {
        return code.stream()
                .skip(indexOf(inner))
                .filter(each -> each instanceof JumpInsnNode jump && indexOf(jump.label) <= indexOf(inner))
                .map(jump -> code.subList(indexOf(((JumpInsnNode) jump).label), indexOf(jump)));
    }

    /** An instruction, and all that its operands were computed from. */
    public List<AbstractInsnNode> sourcesOf(AbstractInsnNode user) {
        return List.copyOf(closure(Set.of(user), this::inputs));
    }

    boolean jumpsBack(AbstractInsnNode each) {
        return jumpsBack(method, each);
    }

    /** Whether an instruction of a method closes a loop. It needs no analysis. */
    public static boolean jumpsBack(MethodNode method, AbstractInsnNode each) {
        return each instanceof JumpInsnNode jump
                && method.instructions.indexOf(jump.label) < method.instructions.indexOf(jump);
    }

    /** The branches of an {@code if}, or the cases of a {@code switch}; none for other instructions. */
    List<List<AbstractInsnNode>> branchesOf(AbstractInsnNode each) {
        return switch (each) {
            case TableSwitchInsnNode table -> cases(table.labels, table.dflt);
            case LookupSwitchInsnNode lookup -> cases(lookup.labels, lookup.dflt);
            case JumpInsnNode jump when !jumpsBack(jump) -> thenAndElse(jump);
            default -> List.of();
        };
    }

    private List<List<AbstractInsnNode>> thenAndElse(JumpInsnNode jump) {
        int target = indexOf(jump.label);
        AbstractInsnNode last = jump.label.getPrevious();
        boolean returns = last.getOpcode() >= IRETURN && last.getOpcode() <= RETURN;
        int end = last instanceof JumpInsnNode skip ? Math.max(target, indexOf(skip.label)) : target;
        return List.of(code.subList(indexOf(jump), target), code.subList(target, returns ? code.size() : end));
    }

    private List<List<AbstractInsnNode>> cases(List<LabelNode> labels, LabelNode otherwise) {
        int[] starts = Stream.concat(labels.stream(), Stream.of(otherwise))
                .mapToInt(this::indexOf)
                .sorted()
                .toArray();
        return IntStream.range(1, starts.length)
                .mapToObj(i -> code.subList(starts[i - 1], starts[i]))
                .toList();
    }

    /** Whether a value is a parameter other than the receiver. */
    public static boolean isArgument(AbstractInsnNode value) {
        return value.getOpcode() == NOP && !((TypeInsnNode) value).desc.equals("this");
    }

    /** The instructions that match, in a list that the caller may change. */
    public List<AbstractInsnNode> where(Predicate<AbstractInsnNode> test) {
        return new ArrayList<>(code.stream().filter(test).toList());
    }

    /** The position of an instruction in the {@link #code}. */
    public int indexOf(AbstractInsnNode instruction) {
        return method.instructions.indexOf(instruction);
    }

    /** An instruction's line and callee, without a file or digest. The callee is empty unless it is a call. */
    public static SourceSite siteOf(AbstractInsnNode instruction) {
        AbstractInsnNode start = instruction;
        while (start != null && !(start instanceof LineNumberNode)) {
            start = start.getPrevious();
        }
        String callee =
                instruction instanceof MethodInsnNode call ? call.owner.replace('/', '.') + "#" + call.name : "";
        if (instruction instanceof InvokeDynamicInsnNode call) {
            callee = call.name.startsWith("makeConcat") ? SourceSite.CONCATENATION : SourceSite.LAMBDA;
        }
        return new SourceSite("", start instanceof LineNumberNode number ? number.line : 0, "", callee);
    }

    /** The transitive closure: the start elements, and all that repeated steps reach from them. */
    public static <T> Set<T> closure(Collection<T> start, Function<T, Stream<T>> step) {
        Set<T> reached = new HashSet<>(start);
        for (List<T> open = new ArrayList<>(start); !open.isEmpty(); ) {
            step.apply(open.removeLast()).filter(reached::add).forEach(open::add);
        }
        return reached;
    }

    @Override
    public SourceValue newParameterValue(boolean ofInstance, int local, Type type) {
        parameters.add(new TypeInsnNode(NOP, type.getInternalName()));
        return new SourceValue(type.getSize(), parameters.getLast());
    }

    @Override
    public SourceValue copyOperation(AbstractInsnNode user, SourceValue value) {
        return value;
    }

    @Override
    public SourceValue unaryOperation(AbstractInsnNode user, SourceValue value) {
        operands.put(user, List.of(value));
        return super.unaryOperation(user, value);
    }

    @Override
    public SourceValue binaryOperation(AbstractInsnNode user, SourceValue left, SourceValue right) {
        operands.put(user, List.of(left, right));
        return super.binaryOperation(user, left, right);
    }

    @Override
    public SourceValue ternaryOperation(AbstractInsnNode user, SourceValue array, SourceValue at, SourceValue value) {
        operands.put(user, List.of(array, at, value));
        return super.ternaryOperation(user, array, at, value);
    }

    @Override
    public SourceValue naryOperation(AbstractInsnNode user, List<? extends SourceValue> values) {
        operands.put(user, values);
        return super.naryOperation(user, values);
    }
}
