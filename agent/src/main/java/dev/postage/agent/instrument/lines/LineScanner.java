package dev.postage.agent.instrument.lines;

import dev.postage.agent.instrument.jacoco.ProbeFilter;
import dev.postage.agent.library.InlinedLines;
import dev.postage.agent.library.LambdaOwners;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import net.bytebuddy.jar.asm.ClassReader;
import net.bytebuddy.jar.asm.ClassVisitor;
import net.bytebuddy.jar.asm.MethodVisitor;
import net.bytebuddy.jar.asm.Opcodes;

/** Reads the source file of a class and the lines of its methods, before they are split by line. */
public final class LineScanner extends ClassVisitor {
    private final Map<String, LineDigests> methods = new HashMap<>();
    private LambdaOwners owners;
    private String file = "";
    private String className = "";
    private InlinedLines inlined = new InlinedLines("", "", "");

    private LineScanner() {
        super(Opcodes.ASM9);
    }

    public static LineScanner of(ClassReader reader) {
        LineScanner scanner = new LineScanner();
        scanner.owners = new LambdaOwners(reader);
        reader.accept(scanner, ClassReader.SKIP_FRAMES);
        return scanner;
    }

    /** The lines of a method; empty if it has none that a person wrote, so that its work belongs to its caller's line. */
    public Optional<LineDigests> linesOf(String name, String descriptor) {
        LineDigests lines = methods.get(name + descriptor);
        return lines == null || lines.isEmpty() ? Optional.empty() : Optional.of(lines);
    }

    /** The name of a class's source file; empty if it has none. */
    static String fileOf(byte[] classFile) {
        LineScanner scanner = new LineScanner();
        new ClassReader(classFile).accept(scanner, ClassReader.SKIP_CODE);
        return scanner.inlined.ownFile();
    }

    @Override
    public void visit(int version, int access, String name, String signature, String superName, String[] interfaces) {
        className = name;
    }

    @Override
    public void visitSource(String source, String debug) {
        // generators of proxies name no file, or one such as <generated>
        if (source != null && source.indexOf('.') > 0) {
            file = source.substring(source.lastIndexOf('/') + 1);
        }
        inlined = new InlinedLines(className, file, debug == null ? "" : debug);
    }

    @Override
    public MethodVisitor visitMethod(
            int access, String name, String descriptor, String signature, String[] exceptions) {
        // these only forward a call, and their line is that of the class declaration
        if (file.isEmpty() || (access & Opcodes.ACC_BRIDGE) != 0 || name.startsWith("access$")) {
            return null;
        }
        LineDigests lines = new LineDigests(inlined, owners, name + "." + descriptor);
        methods.put(name + descriptor, lines);
        return new ProbeFilter(lines);
    }
}
