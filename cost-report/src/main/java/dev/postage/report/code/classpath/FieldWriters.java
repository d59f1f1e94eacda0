package dev.postage.report.code.classpath;

import dev.postage.report.code.classes.ClassFile;
import dev.postage.report.runs.MethodKey;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.LineNumberNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;

/** Searches the bytecode of some methods for the lines that add to a field. Not thread-safe. */
public final class FieldWriters {
    private final ClassFiles classes;
    private final List<Body> bodies = new ArrayList<>();
    private final Map<String, Optional<String>> superclasses = new HashMap<>();

    private record Body(ClassNode type, MethodNode method) {
        FieldFlow flow(Predicate<AbstractInsnNode> namesField) {
            return FieldFlow.through(type.name, method, namesField);
        }

        /** Empty if the class has no line numbers. */
        Stream<StackTraceElement> lineOf(AbstractInsnNode instruction) {
            return Stream.iterate(instruction, Objects::nonNull, AbstractInsnNode::getPrevious)
                    .filter(earlier -> earlier instanceof LineNumberNode && type.sourceFile != null)
                    .limit(1)
                    .map(start -> new StackTraceElement(
                            type.name.replace('/', '.'), method.name, type.sourceFile, ((LineNumberNode) start).line));
        }
    }

    /** @param methods any that are not on the class path are left out */
    public FieldWriters(ClassFiles classes, Set<MethodKey> methods) {
        this.classes = classes;
        for (ClassFile file : classes.declaring(methods)) {
            ClassNode type = file.parse();
            type.methods.stream()
                    .filter(method -> methods.contains(MethodKey.normalised(file.name(), method.name, method.desc)))
                    .forEach(method -> bodies.add(new Body(type, method)));
        }
    }

    /**
     * The lines that store something in a field's value. If there are none, those that replace the value, as with the head of a linked list.
     *
     * @param className the binary name of the declaring class
     */
    public List<StackTraceElement> of(String className, String field) {
        String declaring = className.replace('.', '/');
        Predicate<AbstractInsnNode> accesses = instruction -> instruction instanceof FieldInsnNode access
                && access.name.equals(field)
                && inherits(access.owner, declaring);
        List<Body> getters =
                bodies.stream().filter(body -> body.flow(accesses).isGetter()).toList();
        Predicate<AbstractInsnNode> names = accesses.or(instruction ->
                instruction instanceof MethodInsnNode call && getters.stream().anyMatch(getter -> calls(call, getter)));
        List<StackTraceElement> additions = lines(body -> body.flow(names).additions().stream());
        return additions.isEmpty() ? lines(body -> assignments(body).filter(accesses)) : additions;
    }

    private static Stream<AbstractInsnNode> assignments(Body body) {
        return Stream.of(body.method().instructions.toArray())
                .filter(instruction -> instruction.getOpcode() == Opcodes.PUTSTATIC
                        || (instruction.getOpcode() == Opcodes.PUTFIELD
                                && !body.method().name.equals("<init>")));
    }

    private List<StackTraceElement> lines(Function<Body, Stream<AbstractInsnNode>> search) {
        return bodies.stream()
                .flatMap(body -> search.apply(body).flatMap(body::lineOf))
                .distinct()
                .toList();
    }

    private boolean calls(MethodInsnNode call, Body callee) {
        return call.name.equals(callee.method().name)
                && call.desc.equals(callee.method().desc)
                && inherits(call.owner, callee.type().name);
    }

    private boolean inherits(String type, String ancestor) {
        if (type.equals(ancestor)) {
            return true;
        }
        Optional<String> parent = superclasses.computeIfAbsent(type, this::superclassOf);
        return parent.isPresent() && inherits(parent.get(), ancestor);
    }

    private Optional<String> superclassOf(String type) {
        return classes.read(type.replace('/', '.'))
                .flatMap(file -> file.parents().stream().findFirst());
    }
}
