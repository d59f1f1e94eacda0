package dev.postage.agent.library;

import java.util.HashMap;
import java.util.Map;
import net.bytebuddy.jar.asm.ClassReader;
import net.bytebuddy.jar.asm.ClassVisitor;
import net.bytebuddy.jar.asm.Handle;
import net.bytebuddy.jar.asm.Label;
import net.bytebuddy.jar.asm.MethodVisitor;
import net.bytebuddy.jar.asm.Opcodes;

/**
 * Finds the enclosing method of each lambda, and of each {@linkplain #isAspectJBody body that AspectJ has extracted}.
 * Methods are written as {@code name.descriptor}.
 */
public final class LambdaOwners {
    private static final String BODY = "_aroundBody";

    private final Map<String, String> creators = new HashMap<>();
    private final Map<String, Integer> bodyLines = new HashMap<>();
    private int bodyLine = 1;

    /** Reads a valid class file. */
    public LambdaOwners(byte[] classFile) {
        this(new ClassReader(classFile));
    }

    public LambdaOwners(ClassReader reader) {
        reader.accept(new Scan(), ClassReader.SKIP_FRAMES);
    }

    /** Returns the method that encloses a lambda or an extracted body. Any other method is returned itself. */
    public String of(String name, String descriptor) {
        String method = name + "." + descriptor;
        // bounded, because generated lambdas could create each other
        for (int depth = 0; depth < creators.size() && creators.containsKey(id(method)); depth++) {
            method = creators.get(id(method));
        }
        return method;
    }

    /** Whether a method contains a lambda, or a body that AspectJ has extracted. */
    public boolean hasLambdas(String name, String descriptor) {
        return creators.containsValue(name + "." + descriptor);
    }

    /**
     * Corrects a line number. AspectJ gives generated code line 1, and inlined advice the lines of the aspect; both are
     * mapped to the first line of the original body.
     */
    public int line(String method, int line) {
        return line == 1 || method.contains("$advice.") ? bodyLines.getOrDefault(method, line) : line;
    }

    /**
     * Whether a method with this name holds a body that AspectJ has extracted, or an around advice that it has inlined.
     */
    public static boolean isAspectJBody(String name) {
        return name.contains(BODY);
    }

    private static String id(String method) {
        int body = method.lastIndexOf(BODY, method.indexOf('.'));
        return body < 0 ? method : method.substring(body, method.indexOf('.'));
    }

    private final class Scan extends ClassVisitor {
        Scan() {
            super(Opcodes.ASM9);
        }

        @Override
        public MethodVisitor visitMethod(
                int access, String name, String descriptor, String signature, String[] thrown) {
            if (name.equals("$deserializeLambda$")) {
                return null;
            }
            String method = name + "." + descriptor;
            return new MethodVisitor(Opcodes.ASM9) {
                @Override
                public void visitInvokeDynamicInsn(String called, String type, Handle bootstrap, Object... arguments) {
                    if (arguments.length > 1 && arguments[1] instanceof Handle body && isLambda(body.getName())) {
                        creators.putIfAbsent(body.getName() + "." + body.getDesc(), method);
                    }
                }

                @Override
                public void visitMethodInsn(int opcode, String owner, String called, String type, boolean onInterface) {
                    int closure = closureNumber(owner);
                    if (closure > 0 || isAspectJBody(called)) {
                        creators.putIfAbsent(closure > 0 ? BODY + (closure - 1) : id(called + "."), method);
                    }
                }

                @Override
                public void visitLineNumber(int line, Label start) {
                    // in the class file, a body is followed by the parts that wrap it
                    if (isAspectJBody(name) && !bodyLines.containsKey(method)) {
                        bodyLine = line == 1 || name.endsWith("$advice") ? bodyLine : line;
                        bodyLines.put(method, bodyLine);
                        bodyLines.put(creators.getOrDefault(id(method), method), bodyLine);
                    }
                }
            };
        }
    }

    /**
     * Returns 3 for {@code Rules$AjcClosure3}, which runs {@code _aroundBody2}, and 0 for a class that is not a
     * closure.
     */
    private static int closureNumber(String type) {
        int number = 0;
        for (int i = type.indexOf("$AjcClosure"); i >= 0 && i < type.length(); i++) {
            number = 10 * number + Math.max(0, Character.digit(type.charAt(i), 10));
        }
        return number;
    }

    /** Whether a name is one that the Java, Kotlin or Scala compiler gives to a lambda's body. */
    private static boolean isLambda(String name) {
        return name.startsWith("lambda$") || name.contains("$lambda") || name.startsWith("$anonfun$");
    }
}
