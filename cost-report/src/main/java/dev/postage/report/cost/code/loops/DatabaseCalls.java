package dev.postage.report.cost.code.loops;

import dev.postage.report.cost.code.classes.MainCode;
import dev.postage.report.cost.code.classes.MainCode.Target;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldInsnNode;

/** Recognises the uses of a database in a commit's main code by their declarations. */
record DatabaseCalls(MainCode code) {
    private static final String JPA =
            "(jakarta|javax)/persistence/\\w*(EntityManager|Query)|org/hibernate/(\\w*Session|query/\\w*Query)";
    private static final String JPA_READS = "find|get|get\\w*Result(List|Stream|OrNull)?|list|uniqueResult\\w*";
    private static final String WRITES = "(save|persist|merge|remove|delete|update|insert|upsert|put|post|patch|flush"
            + "|execute(Large)?Update)([A-Z_].*)?";
    private static final String ASSOCIATION = ".*/persistence/((One|Many)To(One|Many)|ElementCollection);";

    /** Whether the name of a method says that it writes. */
    static boolean writes(Target target) {
        return target.name().matches(WRITES);
    }

    /** Whether it is a method of a Spring Data repository, or a way to read through JPA. */
    boolean usesDatabase(Target target) {
        boolean repository = code.index().ancestorsOf(target.owner()).stream()
                .anyMatch(type -> type.matches("org/springframework/data/.*(Repository|Executor)"));
        return repository || (target.owner().matches(JPA) && (target.name().matches(JPA_READS) || writes(target)));
    }

    /** Whether an instruction gets a field that JPA may load on demand. The annotation may be on its getter. */
    boolean getsAssociation(AbstractInsnNode each) {
        if (!(each instanceof FieldInsnNode get) || get.getOpcode() != Opcodes.GETFIELD || !code.has(get.owner)) {
            return false;
        }
        ClassNode entity = code.index().find(get.owner).orElseThrow();
        return Stream.concat(
                        entity.fields.stream()
                                .filter(field -> field.name.equals(get.name))
                                .map(field -> field.visibleAnnotations),
                        entity.methods.stream()
                                .filter(method -> method.name.equalsIgnoreCase("get" + get.name))
                                .map(method -> method.visibleAnnotations))
                .filter(Objects::nonNull)
                .flatMap(List::stream)
                .anyMatch(annotation -> annotation.desc.matches(ASSOCIATION));
    }
}
