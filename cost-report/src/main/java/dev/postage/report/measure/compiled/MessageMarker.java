package dev.postage.report.measure.compiled;

import dev.postage.report.cost.Cost;
import dev.postage.report.launch.CountingRules;
import dev.postage.report.runs.MethodKey;
import dev.postage.report.runs.SteadyMessages;
import dev.postage.timing.CompiledProbe;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;

/**
 * The one place where the probe is told of each message. A call there hides no object from the compiler's escape analysis.
 *
 * @param offset of the head of a loop in the method's code; 0 for the method's entry
 * @param endsAtReturn whether a message ends when the method returns, and not when the next one begins
 */
record MessageMarker(MethodKey method, int offset, boolean endsAtReturn) {
    /** The marker of a counted program; empty unless all its messages begin in one known place. */
    static Optional<MessageMarker> of(CountingRules rules, Cost cost) {
        List<String> names = rules.inside().isEmpty() ? rules.deliveryPoints() : rules.inside();
        if (names.isEmpty()) {
            return cost.messages().map(SteadyMessages::place).flatMap(MessageMarker::ofLoop);
        }
        List<MethodKey> named = cost.methods().keySet().stream()
                .filter(method -> names.stream().anyMatch(method::isNamed))
                .toList();
        return named.size() == 1
                ? Optional.of(
                        new MessageMarker(named.getFirst(), 0, !rules.inside().isEmpty()))
                : Optional.empty();
    }

    private static Optional<MessageMarker> ofLoop(String place) {
        String[] parts = place.split("\\.", -1);
        if (parts.length != 4) {
            return Optional.empty();
        }
        MethodKey method = new MethodKey(parts[0].replace('/', '.'), parts[1], parts[2]);
        return Optional.of(new MessageMarker(method, Integer.parseInt(parts[3]), false));
    }

    /** A copy of the method's class that calls the probe. */
    byte[] insertedInto(byte[] classFile) {
        ClassNode type = new ClassNode();
        Map<MethodNode, List<Integer>> offsets = new HashMap<>();
        ClassReader reader = new ClassReader(classFile) {
            @Override
            protected void readBytecodeInstructionOffset(int bytecodeOffset) {
                offsets.computeIfAbsent(type.methods.getLast(), _ -> new ArrayList<>())
                        .add(bytecodeOffset);
            }
        };
        reader.accept(type, 0);
        for (MethodNode each : type.methods) {
            if (each.name.equals(method.name()) && each.desc.equals(method.descriptor()) && offsets.containsKey(each)) {
                mark(each, offsets.get(each).indexOf(offset));
            }
        }
        // the same constant pool keeps every other method at its length
        ClassWriter writer = new ClassWriter(reader, 0);
        type.accept(writer);
        return writer.toByteArray();
    }

    private void mark(MethodNode code, int index) {
        List<AbstractInsnNode> instructions = Stream.of(code.instructions.toArray())
                .filter(each -> each.getOpcode() >= 0)
                .toList();
        if (index > 0 && instructions.get(index).getOpcode() == Opcodes.NEW) {
            // frames refer to a new object by the label in front of its instruction
            code.instructions.insert(instructions.get(index), call("begin"));
        } else if (index > 0) {
            code.instructions.insertBefore(instructions.get(index), call("begin"));
        } else {
            code.instructions.insert(call("begin"));
        }
        for (AbstractInsnNode each : instructions) {
            if (endsAtReturn && each.getOpcode() >= Opcodes.IRETURN && each.getOpcode() <= Opcodes.RETURN) {
                code.instructions.insertBefore(each, call("end"));
            }
        }
    }

    private static MethodInsnNode call(String name) {
        return new MethodInsnNode(Opcodes.INVOKESTATIC, Type.getInternalName(CompiledProbe.class), name, "()V");
    }
}
