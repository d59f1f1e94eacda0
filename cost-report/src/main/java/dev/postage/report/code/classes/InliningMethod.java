package dev.postage.report.code.classes;

import dev.postage.agent.library.InlinedLines;
import dev.postage.report.runs.MethodKey;
import dev.postage.report.runs.SourceNames;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.IincInsnNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.LineNumberNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.VarInsnNode;

/**
 * A Kotlin method that contains copies of inline functions. The functions of test classes count as its own code.
 *
 * <p>A changed function counts as having run wherever a method with a copy ran, even in a branch that was not taken. A
 * copy in a test is counted as scaffolding, so that row must also keep its limits with the scaffolding included.
 *
 * @param origins the lines that it has copies of
 * @param ownDigest of its name and of everything but the copies, so it stays the same if only those functions change
 */
public record InliningMethod(MethodCode method, Set<Origin> origins, String ownDigest) {
    private static final Pattern BOXING = Pattern.compile(
            "java/lang/(Boolean|Character|Byte|Short|Integer|Long|Float|Double|Number)#(valueOf|[a-z]+Value)");

    /** A line of an inline function. The file comes after the folders of its package. */
    public record Origin(String file, int line) {
        /** A line in the source file of a class, which goes by its binary name. The file may have folders already. */
        public static Origin of(String className, String file, int line) {
            String folders =
                    className.substring(0, className.lastIndexOf('.') + 1).replace('.', '/');
            return new Origin(file.contains("/") ? file : folders + file, line);
        }
    }

    /**
     * The methods of these classes that inline code, unless it is only from Kotlin's standard library.
     *
     * @param built the other classes of their module
     */
    public static List<InliningMethod> in(List<CompiledClass> classes, List<CompiledClass> built) {
        Set<String> tests = Stream.concat(classes.stream(), built.stream())
                .filter(CompiledClass::ofTests)
                .map(type -> Origin.of(type.name(), type.sourceFile(), 0).file)
                .collect(Collectors.toSet());
        List<InliningMethod> found = new ArrayList<>();
        for (CompiledClass file : classes) {
            ClassNode type = file.sourceFile().endsWith(".kt") ? file.parse() : new ClassNode();
            if (type.sourceDebug != null) {
                // without the stratum that maps them to their calls, inlined lines are mapped to where they were
                // written
                String origins = type.sourceDebug.split("\\*S KotlinDebug", 2)[0];
                InlinedLines source = new InlinedLines(type.name, type.sourceFile, origins);
                for (int i = 0; i < type.methods.size(); i++) {
                    found.add(of(file.methods().get(i), type.methods.get(i), source, tests));
                }
            }
        }
        found.removeIf(each -> each.origins.stream().allMatch(origin -> origin.file.startsWith("kotlin/")));
        return found;
    }

    private static InliningMethod of(MethodCode method, MethodNode node, InlinedLines source, Set<String> tests) {
        Set<Origin> origins = new HashSet<>();
        List<AbstractInsnNode> ignored = new ArrayList<>();
        boolean copied = false;
        for (AbstractInsnNode each : node.instructions) {
            if (each instanceof LineNumberNode start) {
                String className = method.key().className();
                Origin origin = Origin.of(className, source.sourceFile(start.line), source.sourceLine(start.line));
                // in the copy of a class that a function declares, it is the function's lines that keep their numbers
                boolean own = source.sourceFile(start.line).equals(source.ownFile())
                        && (origin.line == start.line) != className.contains("$$inlined$");
                copied = !own && !tests.contains(origin.file);
                if (copied) {
                    origins.add(origin);
                }
            } else if (each.getOpcode() >= 0 && (copied || !normalise(each, node))) {
                ignored.add(each);
            }
        }
        ignored.forEach(node.instructions::remove);
        node.tryCatchBlocks.clear();
        MethodKey key = SourceNames.stable(method.key());
        MethodDigester digester = new MethodDigester(key, node.access);
        node.accept(digester);
        String code = digester.result(source, method.ofTests()).digest();
        return new InliningMethod(method, origins, code + key.qualifiedName());
    }

    /**
     * Replaces the slot of a variable, which depends on the copies, with a hash of its name. Returns false for an
     * instruction that only moves values around a copy: its body decides whether the compiler saves the caller's
     * stack, and which boxing it can remove.
     */
    private static boolean normalise(AbstractInsnNode each, MethodNode node) {
        if (each instanceof VarInsnNode access) {
            Optional<String> name = nameOf(access.var, each, node);
            access.var = name.hashCode();
            return name.isPresent();
        }
        if (each instanceof IincInsnNode increment) {
            increment.var = nameOf(increment.var, each, node).hashCode();
        }
        if (each instanceof MethodInsnNode call) {
            return !BOXING.matcher(call.owner + "#" + call.name).matches();
        }
        return each.getOpcode() != Opcodes.NOP
                && each.getOpcode() != Opcodes.CHECKCAST
                && (each.getOpcode() < Opcodes.POP || each.getOpcode() > Opcodes.SWAP);
    }

    /** A scope begins just after the first store. The variables of an inline function end in {@code $iv}. */
    private static Optional<String> nameOf(int slot, AbstractInsnNode access, MethodNode node) {
        InsnList code = node.instructions;
        int position = code.indexOf(access);
        return node.localVariables.stream()
                .filter(local -> local.index == slot && !local.name.endsWith("$iv"))
                .filter(local -> code.indexOf(local.start) <= position + 1 && position < code.indexOf(local.end))
                .map(local -> SourceNames.stable(local.name))
                .findFirst();
    }
}
