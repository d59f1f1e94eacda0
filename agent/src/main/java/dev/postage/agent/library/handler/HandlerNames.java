package dev.postage.agent.library.handler;

import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import net.bytebuddy.jar.asm.ClassReader;
import net.bytebuddy.jar.asm.ClassVisitor;
import net.bytebuddy.jar.asm.MethodVisitor;
import net.bytebuddy.jar.asm.Opcodes;
import net.bytebuddy.jar.asm.Type;

/**
 * Names handlers as their source code does. Compilers and the JVM number lambdas and anonymous classes, and unrelated edits change
 * those numbers. So they are named after the method in which they are written, and the variable, field or call that takes them:
 * {@code shop.App.main.subscribe}. String constants would say more, but may be secrets.
 */
public final class HandlerNames {

    private static final String LAMBDA_CLASS = "$$Lambda";

    private final ClassLoader loader;
    private final boolean routed;

    /** @param loader has the class files of the handlers; null if there is none */
    public HandlerNames(ClassLoader loader) {
        this(loader, false);
    }

    /** @param routed whether to tell routes apart by their keys, and overloads by their parameters */
    public HandlerNames(ClassLoader loader, boolean routed) {
        this.loader = loader;
        this.routed = routed;
    }

    /** Whether the JVM has generated the class with this name for a lambda or a method reference. */
    public static boolean isLambda(String className) {
        return className.contains(LAMBDA_CLASS);
    }

    /** The class in which a lambda's class is written; any other name is returned as it is. */
    static String withoutLambda(String className) {
        return isLambda(className) ? className.substring(0, className.indexOf(LAMBDA_CLASS)) : className;
    }

    /** Whether javac, Kotlin or Scala gives this name to the body of a lambda. */
    public static boolean isBody(String method) {
        return method.startsWith("lambda$") || method.contains("$lambda") || method.startsWith("$anonfun$");
    }

    /** Whether a compiler has numbered the class with this name. */
    public static boolean isAnonymous(String className) {
        int dollar = className.lastIndexOf('$');
        return dollar > 0 && dollar + 1 < className.length() && Character.isDigit(className.charAt(dollar + 1));
    }

    /** The name of a method of the class with this binary name. A generated subclass is named after its superclass. */
    public String ofMethod(String className, String method) {
        int generated = className.indexOf("$$");
        return member((generated > 0 ? className.substring(0, generated) : className).replace('.', '/'), method);
    }

    /** The same for a method that may be overloaded. */
    public String ofMethod(String className, String method, String descriptor) {
        return ofMethod(className, method) + parameters(className.replace('.', '/'), method, descriptor);
    }

    private String parameters(String className, String method, String descriptor) {
        CreationSites sites = routed ? sitesIn(className) : null;
        if (sites == null || !sites.isOverloaded(method)) {
            return "";
        }
        List<String> names = new ArrayList<>();
        for (Type type : Type.getArgumentTypes(descriptor)) {
            names.add(CreationSites.simpleName(type));
        }
        return "[" + String.join(",", names) + "]";
    }

    /** The name of the lambda or method reference for which the JVM has generated this class file. */
    public String ofLambda(byte[] classFile, String method) {
        ClassReader reader = new ClassReader(classFile);
        Target target = new Target(withoutLambda(reader.getClassName()), method);
        reader.accept(target, ClassReader.SKIP_DEBUG | ClassReader.SKIP_FRAMES);
        return member(target.owner, target.name) + parameters(target.owner, target.name, target.calledDescriptor);
    }

    private String member(String className, String method) {
        CreationSites sites = isBody(method) ? sitesIn(className) : null;
        if (sites != null && sites.of(method) != null) {
            return place(className, sites, sites.of(method));
        }
        return method.startsWith("<") ? type(className) : type(className) + "." + method;
    }

    private String type(String className) {
        CreationSites own = isAnonymous(className) ? sitesIn(className) : null;
        CreationSites outer = own == null || own.outerClass == null ? null : sitesIn(own.outerClass);
        return outer != null && outer.of(className) != null
                ? place(own.outerClass, outer, outer.of(className))
                : className.replace('/', '.');
    }

    private String place(String className, CreationSites sites, CreationSites.Site site) {
        return member(className, site.method) + "." + sites.label(site);
    }

    /** Null if the class file cannot be read. The compiler's name is then the best that there is. */
    private CreationSites sitesIn(String className) {
        try (InputStream in = loader == null ? null : loader.getResourceAsStream(className.concat(".class"))) {
            return in == null ? null : CreationSites.in(in.readAllBytes(), routed);
        } catch (IOException | RuntimeException e) {
            return null;
        }
    }

    /** Finds the method to which a lambda's class passes a call on. The other calls there only box and unbox. */
    private static final class Target extends ClassVisitor {
        private final String method;
        private String owner;
        private String name;
        private String calledDescriptor = "()V";

        Target(String host, String method) {
            super(Opcodes.ASM9);
            this.method = method;
            this.owner = host;
            this.name = method;
        }

        @Override
        public MethodVisitor visitMethod(int access, String each, String type, String signature, String[] thrown) {
            return !each.equals(method)
                    ? null
                    : new MethodVisitor(Opcodes.ASM9) {
                        @Override
                        public void visitMethodInsn(
                                int opcode, String type, String called, String descriptor, boolean ofInterface) {
                            if (!type.startsWith("java/lang/")) {
                                owner = type;
                                name = called;
                                calledDescriptor = descriptor;
                            }
                        }
                    };
        }
    }
}
