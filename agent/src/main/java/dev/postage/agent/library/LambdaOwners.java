package dev.postage.agent.library;

import java.util.HashMap;
import java.util.Map;
import net.bytebuddy.jar.asm.ClassReader;
import net.bytebuddy.jar.asm.ClassVisitor;
import net.bytebuddy.jar.asm.Handle;
import net.bytebuddy.jar.asm.MethodVisitor;
import net.bytebuddy.jar.asm.Opcodes;

/** Finds the method in whose source each lambda of a class stands. Methods are given as {@code name.descriptor}. */
public final class LambdaOwners {
    private final Map<String, String> creators = new HashMap<>();

    /** Reads a valid class file. */
    public LambdaOwners(byte[] classFile) {
        new ClassReader(classFile).accept(new Scan(), ClassReader.SKIP_DEBUG | ClassReader.SKIP_FRAMES);
    }

    /** The owner of a lambda; any other method is its own. */
    public String of(String name, String descriptor) {
        String method = name + "." + descriptor;
        // bounded, because generated lambdas could create each other
        for (int depth = 0; depth < creators.size() && creators.containsKey(method); depth++) {
            method = creators.get(method);
        }
        return method;
    }

    private final class Scan extends ClassVisitor {
        Scan() {
            super(Opcodes.ASM9);
        }

        @Override
        public MethodVisitor visitMethod(
                int access, String name, String descriptor, String signature, String[] thrown) {
            return name.equals("$deserializeLambda$")
                    ? null
                    : new MethodVisitor(Opcodes.ASM9) {
                        @Override
                        public void visitInvokeDynamicInsn(
                                String called, String type, Handle bootstrap, Object... arguments) {
                            if (arguments.length > 1
                                    && arguments[1] instanceof Handle body
                                    && isLambda(body.getName())) {
                                creators.putIfAbsent(body.getName() + "." + body.getDesc(), name + "." + descriptor);
                            }
                        }
                    };
        }
    }

    /** As the compilers of Java, Kotlin and Scala name them. */
    private static boolean isLambda(String name) {
        return name.startsWith("lambda$") || name.contains("$lambda") || name.startsWith("$anonfun$");
    }
}
