package dev.postage.agent.metrics;

import java.util.ArrayList;
import java.util.List;
import net.bytebuddy.jar.asm.ClassReader;
import net.bytebuddy.jar.asm.ClassVisitor;
import net.bytebuddy.jar.asm.MethodVisitor;
import net.bytebuddy.jar.asm.Opcodes;

/** What a class file says about its supertypes and about its methods of one name. Not modified after it has been read. */
final class ClassOutline extends ClassVisitor {
    private final String methodName;
    private final List<String> supertypes = new ArrayList<>();
    private final List<String> methodNames = new ArrayList<>();
    private final List<DeclaredMethod> methods = new ArrayList<>();
    private String name = "";
    private String superName = "";
    private int access;

    private ClassOutline(String methodName) {
        super(Opcodes.ASM9);
        this.methodName = methodName;
    }

    /** Reads a class file; ASM throws an unchecked exception if it is damaged or too new. */
    static ClassOutline read(byte[] classFile, String methodName) {
        ClassOutline outline = new ClassOutline(methodName);
        new ClassReader(classFile).accept(outline, ClassReader.SKIP_DEBUG | ClassReader.SKIP_FRAMES);
        return outline;
    }

    /** The internal name. */
    String name() {
        return name;
    }

    /** The internal name of the superclass; empty for {@code Object}. */
    String superName() {
        return superName;
    }

    /** The internal names of the superclass and the direct interfaces. */
    List<String> supertypes() {
        return supertypes;
    }

    /** The names of all methods that the compiler did not generate. */
    List<String> methodNames() {
        return methodNames;
    }

    /** The methods with the wanted name. */
    List<DeclaredMethod> methods() {
        return methods;
    }

    /** Whether the JDK generated the class for a lambda or method reference. */
    boolean isLambda() {
        return (access & Opcodes.ACC_SYNTHETIC) != 0 && name.contains("$$Lambda");
    }

    @Override
    public void visit(int version, int access, String name, String signature, String superName, String[] interfaces) {
        this.access = access;
        this.name = name;
        if (superName != null) {
            this.superName = superName;
            supertypes.add(superName);
        }
        for (String implemented : interfaces) {
            supertypes.add(implemented);
        }
    }

    @Override
    public MethodVisitor visitMethod(
            int access, String name, String descriptor, String signature, String[] exceptions) {
        if ((access & Opcodes.ACC_SYNTHETIC) == 0) {
            methodNames.add(name);
        }
        if (!name.equals(methodName)) {
            return null;
        }
        methods.add(new DeclaredMethod(access, descriptor, "", false));
        return (access & Opcodes.ACC_BRIDGE) != 0 || isLambda() ? new ForwardingScanner() : null;
    }

    /** Notes which method of the same name the latest method calls. */
    final class ForwardingScanner extends MethodVisitor {
        private ForwardingScanner() {
            super(Opcodes.ASM9);
        }

        @Override
        public void visitMethodInsn(int opcode, String owner, String name, String descriptor, boolean isInterface) {
            if (name.equals(methodName)) {
                DeclaredMethod caller = methods.remove(methods.size() - 1);
                boolean bridge = !isLambda() && opcode != Opcodes.INVOKESTATIC;
                methods.add(new DeclaredMethod(caller.access(), caller.descriptor(), descriptor, bridge));
            }
        }
    }
}
