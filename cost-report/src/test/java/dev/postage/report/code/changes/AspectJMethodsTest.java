package dev.postage.report.code.changes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.code.classes.ProjectDigester;
import dev.postage.report.cost.lines.LineCollector;
import dev.postage.report.verdict.accept.AcceptLine;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;

/** The classes have the names, order and line numbers that ajc 1.9.21 generates. */
final class AspectJMethodsTest {
    private static final String RULES = "shop/Rules";
    private static final int ASPECT_LINE = 77;

    @ParameterizedTest
    @ValueSource(strings = {"inlined", "closure", "inlined inlined", "closure inlined", "inlined closure"})
    void listsOnlyTheEditedMethodsWithTheirOwnLines(String advice) {
        ProjectDigester before = woven(advice, "accepts startsWith", "code trim");
        ProjectDigester now = woven(advice, "version length", "accepts matches", "code trim");

        Edits edits = BuiltCode.of(Map.of("", before.classes())).editsIn(Map.of("", now.classes()));

        assertThat(edits.methods().values())
                .map(it -> it.change().kind() + " " + it.key().name() + it.lines() + it.changedLines())
                .containsExactly("ADDED version[10][10]", "CHANGED accepts[20][20]");
    }

    @ParameterizedTest
    @ValueSource(strings = {"inlined", "closure", "closure inlined"})
    void movingAMethodIsNoChange(String advice) {
        SavedCode before = SavedCode.of(code(woven(advice, "accepts matches", "code trim")), Map.of());

        assertThat(CodeDiff.between(before, code(woven(advice, "code trim", "accepts matches"))))
                .isEmpty();
    }

    @Test
    void namesEachPartAfterItsMethod() {
        assertThat(LineCollector.sourceName("accepts_aroundBody13$advice")).isEqualTo("accepts");
        assertThat(LineCollector.sourceName("init$_aroundBody0")).isEqualTo("<init>");
        assertThat(AcceptLine.nameOf("shop.Rules", Optional.of("accepts_aroundBody0")))
                .isEqualTo("shop.Rules#accepts");
    }

    @Test
    void dropsTheNumbersOfOlderBaselines() {
        assertThat(SavedMethod.outline("accepts_aroundBody4", "", "00000000").name())
                .isEqualTo("accepts_aroundBodyN");
    }

    private static ProjectCode code(ProjectDigester classes) {
        return new ProjectCode(classes.methods(), Map.of(), Map.of(), ProjectFiles.ofBuild(List.of()));
    }

    /** The advice is listed from the inside out. Each method is a name and its callee, and takes ten lines. */
    private static ProjectDigester woven(String advice, String... methods) {
        ProjectDigester project = new ProjectDigester();
        ClassWriter rules = type(RULES);
        List<Runnable> parts = new ArrayList<>();
        int number = 0;
        for (int i = 0; i < methods.length; i++) {
            String[] names = methods[i].split(" ", -1);
            String joinPoint = "ajc$tjp_" + i;
            Consumer<MethodVisitor> code = call(10 * (i + 1), "java/lang/String", names[1]);
            for (String kind : advice.split(" ", -1)) {
                String body = names[0] + "_aroundBody" + number++;
                parts.add(method(rules, body, code));
                if (kind.equals("inlined")) {
                    String copy = names[0] + "_aroundBody" + number++ + "$advice";
                    parts.add(method(rules, copy, call(ASPECT_LINE, RULES, body)));
                    code = call(1, RULES, copy);
                } else {
                    String closure = RULES + "$AjcClosure" + number++;
                    ClassWriter type = type(closure);
                    method(type, "run", call(1, RULES, body)).run();
                    project.add(type.toByteArray(), false);
                    code = call(10 * (i + 1), closure, "<init>");
                }
            }
            code = code.andThen(it -> it.visitFieldInsn(Opcodes.GETSTATIC, RULES, joinPoint, "Ljava/lang/Object;"));
            method(rules, names[0], code).run();
        }
        parts.forEach(Runnable::run);
        method(rules, "ajc$preClinit", it -> List.of(methods).forEach(it::visitLdcInsn))
                .run();
        project.add(rules.toByteArray(), false);
        return project;
    }

    private static ClassWriter type(String name) {
        ClassWriter type = new ClassWriter(0);
        type.visit(Opcodes.V17, Opcodes.ACC_PUBLIC, name, null, "java/lang/Object", null);
        type.visitSource("Rules.java", null);
        return type;
    }

    private static Runnable method(ClassWriter type, String name, Consumer<MethodVisitor> code) {
        int access = name.matches("[a-z]+") ? Opcodes.ACC_PUBLIC : Opcodes.ACC_STATIC | Opcodes.ACC_SYNTHETIC;
        Consumer<MethodVisitor> whole = code.andThen(it -> it.visitInsn(Opcodes.RETURN));
        return () -> whole.accept(type.visitMethod(access, name, "()V", null, null));
    }

    private static Consumer<MethodVisitor> call(int line, String owner, String name) {
        return method -> {
            Label start = new Label();
            method.visitLabel(start);
            method.visitLineNumber(line, start);
            int opcode = name.equals("<init>") ? Opcodes.INVOKESPECIAL : Opcodes.INVOKESTATIC;
            method.visitMethodInsn(opcode, owner, name, "()V", false);
        };
    }
}
