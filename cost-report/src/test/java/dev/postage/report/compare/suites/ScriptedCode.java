package dev.postage.report.compare.suites;

import dev.postage.agent.counts.CodeCounts;
import dev.postage.agent.counts.MethodName;
import dev.postage.agent.counts.OwnResource;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/**
 * One version of the main code: the class {@code Cart} with the methods {@code m0} to {@code m5}, and {@code Window},
 * which no test runs.
 *
 * @param changes {@code m0} has other instructions, {@code m0+} a new call, {@code m0?} a new line with only a call,
 *     {@code m0=} stores a new array, and {@code -m0} is gone; {@code m6} is new;
 *     {@code m0!} sleeps, {@code m0<} reads a static field, and {@code @m0} is transactional;
 *     {@code kotlin} is the language of {@code Cart}, and then {@code m1~} inlines {@code m0};
 *     {@code lambda} is a part of {@code m0}, and {@code lambda*} has other instructions, {@code lambda+} a new call;
 *     {@code find} is a method without a body, and {@code @find} is transactional;
 *     {@code <clinit>} is a static initialiser, and {@code <clinit>*} has other instructions;
 *     {@code Cart} or {@code Window} has another declaration, and {@code @Cart} another mapping; {@code jars} are upgraded; {@code app.yml} is edited,
 *     {@code -app.yml} deleted and {@code ?app.yml} never read; {@code new.sql} is added
 */
record ScriptedCode(Set<String> changes) {
    static final MethodName LAMBDA = new MethodName("Cart", "lambda$m0$0", "()V");

    private static final int LAMBDA_LINE = 50;
    private static final int INITIALISER_LINE = 60;
    private static final int INLINED_LINE = 200;

    /** Of a class with a copy of {@code m0}, given the class's source file and its name. */
    private static final String SOURCE_MAP =
            "SMAP\n*S Kotlin\n*F\n+ 1 %s\n%s\n+ 2 Cart.kt\nCart\n*L\n1#1,199:1\n1#2:" + INLINED_LINE + "\n*E\n";

    static ScriptedCode of(String changes) {
        if (!changes.matches("( *([-@]?m[0-6][+?=!<~]?|lambda[*+]?|@?find|<clinit>[*]?"
                + "|Cart|@Cart|Window|kotlin|jars|[-?]?app.yml|new.sql))* *")) {
            throw new IllegalArgumentException("unknown change in " + changes);
        }
        return new ScriptedCode(Set.of(changes.strip().split(" +", 0)));
    }

    static int lineOf(String method) {
        return method.charAt(1) - '0' + 1;
    }

    Map<String, byte[]> classes() {
        ClassWriter cart = type("Cart", "Cart.java", changes.contains("Cart"));
        if (changes.contains("kotlin")) {
            cart.visitSource("Cart.kt", SOURCE_MAP.formatted("Cart.kt", "Cart"));
        }
        if (changes.contains("@Cart")) {
            cart.visitAnnotation("Ljakarta/persistence/SecondaryTable;", true);
        }
        for (int method = 0; method < (changes.contains("m6") ? 7 : 6); method++) {
            String name = "m" + method;
            if (!changes.contains("-" + name)) {
                MethodVisitor code = declare(cart, name, Opcodes.ACC_PUBLIC | Opcodes.ACC_STATIC);
                write(code, lineOf(name), changes.contains(name) ? "other " + name : name, suffixOf(name));
            }
        }
        if (hasLambda()) {
            int access = Opcodes.ACC_PRIVATE | Opcodes.ACC_STATIC | Opcodes.ACC_SYNTHETIC;
            String suffix = suffixOf("lambda");
            write(declare(cart, LAMBDA.name(), access), LAMBDA_LINE, "lambda" + suffix, suffix);
        }
        if (changes.contains("<clinit>")) {
            write(
                    declare(cart, "<clinit>", Opcodes.ACC_STATIC),
                    INITIALISER_LINE,
                    "initialiser" + suffixOf("<clinit>"),
                    "");
        }
        if (changes.contains("find")) {
            declare(cart, "find", Opcodes.ACC_PUBLIC | Opcodes.ACC_ABSTRACT);
        }
        return Map.of(
                "Cart",
                cart.toByteArray(),
                "Window",
                type("Window", "Window.java", changes.contains("Window")).toByteArray());
    }

    static byte[] classOf(ScriptedTest test) {
        ClassWriter type = type(test.className(), test.sourceFile(), false);
        // classes of the same shape would look renamed
        type.visitField(0, test.name(), "I", null, null);
        if (test.is("random") || test.is("clock")) {
            String source = test.is("random") ? "util/concurrent/ThreadLocalRandom" : "security/SecureRandom";
            type.visitField(0, "source", "Ljava/" + source + ";", null, null);
        }
        if (test.is("removed")) {
            return type.toByteArray();
        }
        MethodVisitor method = type.visitMethod(Opcodes.ACC_PUBLIC | Opcodes.ACC_STATIC, "runs", "()V", null, null);
        if (test.is("expected")) {
            method.visitAnnotation("Lorg/junit/Test;", true)
                    .visit("expected", Type.getType(IllegalStateException.class));
        }
        String constant = test.name() + (test.is("edited") || test.is("recompiled"));
        if (test.is("inlines")) {
            String file = test.is("beside-edit") ? "Edited.kt" : test.sourceFile();
            type.visitSource(file, SOURCE_MAP.formatted(file, test.className()));
            of(test.number("inlines") == 2 ? "m0" : "").write(method, lineOf("runs"), constant, "~");
        } else {
            of("").write(method, lineOf("runs"), constant, test.is("movable") ? "+" : "");
        }
        return type.toByteArray();
    }

    CodeCounts.Unit jar(String artifact) {
        int release = changes.contains("jars") ? 2 : 1;
        return new CodeCounts.Library(artifact + "-" + release + ".0.jar", release);
    }

    List<OwnResource> resources() {
        int settings = changes.contains("?app.yml") ? OwnResource.UNREAD : changes.contains("app.yml") ? 2 : 1;
        return Stream.of(new OwnResource("app.yml", settings), new OwnResource("new.sql", 1))
                .filter(file ->
                        file.name().equals("app.yml") ? !changes.contains("-app.yml") : changes.contains("new.sql"))
                .toList();
    }

    static ClassWriter type(String name, String file, boolean isFinal) {
        ClassWriter type = new ClassWriter(ClassWriter.COMPUTE_MAXS);
        type.visit(Opcodes.V17, isFinal ? Opcodes.ACC_FINAL : 0, name, null, "java/lang/Object", null);
        type.visitSource(file, null);
        return type;
    }

    private String suffixOf(String name) {
        return changes.stream()
                .filter(each -> each.matches(name + "."))
                .map(each -> each.substring(name.length()))
                .findFirst()
                .orElse("");
    }

    private boolean hasLambda() {
        return changes.stream().anyMatch(each -> each.startsWith("lambda"));
    }

    private MethodVisitor declare(ClassWriter type, String name, int access) {
        MethodVisitor method = type.visitMethod(access, name, "()V", null, null);
        if (changes.contains("@" + name)) {
            method.visitAnnotation("Ljakarta/transaction/Transactional;", true);
        }
        return method;
    }

    private void write(MethodVisitor method, int line, String constant, String change) {
        Label start = new Label();
        method.visitLabel(start);
        method.visitLineNumber(line, start);
        if (change.endsWith("?")) {
            method.visitMethodInsn(Opcodes.INVOKESTATIC, "Text", "checkValue", "()V", false);
            Label next = new Label();
            method.visitLabel(next);
            method.visitLineNumber(99, next);
        }
        method.visitLdcInsn(constant);
        if (change.endsWith("=")) {
            method.visitInsn(Opcodes.ICONST_1);
            method.visitIntInsn(Opcodes.NEWARRAY, Opcodes.T_INT);
            method.visitFieldInsn(Opcodes.PUTSTATIC, "Cart", "table", "[I");
        }
        if (change.endsWith("+")) {
            method.visitMethodInsn(Opcodes.INVOKESTATIC, "Text", "match", "()V", false);
        }
        if (change.endsWith("!")) {
            method.visitInsn(Opcodes.LCONST_1);
            method.visitMethodInsn(Opcodes.INVOKESTATIC, "java/lang/Thread", "sleep", "(J)V", false);
        }
        if (change.endsWith("<")) {
            method.visitFieldInsn(Opcodes.GETSTATIC, "Cart", "table", "[I");
        }
        if (change.endsWith("~")) {
            Label copy = new Label();
            method.visitLabel(copy);
            method.visitLineNumber(INLINED_LINE, copy);
            method.visitLdcInsn("m0" + changes.contains("m0") + suffixOf("m0"));
        }
        if (line == lineOf("m0") && hasLambda()) {
            createLambda(method);
        }
        method.visitInsn(Opcodes.RETURN);
        method.visitMaxs(0, 0);
    }

    private static void createLambda(MethodVisitor method) {
        Handle factory =
                new Handle(Opcodes.H_INVOKESTATIC, "java/lang/invoke/LambdaMetafactory", "metafactory", "()V", false);
        Handle body = new Handle(Opcodes.H_INVOKESTATIC, "Cart", LAMBDA.name(), "()V", false);
        Type signature = Type.getMethodType("()V");
        method.visitInvokeDynamicInsn("run", "()Ljava/lang/Runnable;", factory, signature, body, signature);
    }
}
