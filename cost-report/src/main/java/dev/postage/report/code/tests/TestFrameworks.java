package dev.postage.report.code.tests;

import dev.postage.report.code.classes.ClassIndex;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AnnotationNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.MethodNode;

/**
 * Recognises the tests of the usual frameworks.
 *
 * @param classes the test classes, with the class path on which their supertypes and annotations are found
 */
record TestFrameworks(ClassIndex classes) {
    private static final Pattern TEST_ANNOTATION =
            Pattern.compile(".*/(?!Before|After)\\w*(Test(Factory|Template|able)?|Theory|FeatureMetadata);"
                    + "|.*/jqwik/api/(Property|Example);");

    /** Whether a method that a class declares or inherits is one of its tests. */
    boolean isTest(ClassNode type, MethodNode method) {
        if (annotations(method.visibleAnnotations).anyMatch(each -> marksTest(each, new HashSet<>()))) {
            return true;
        }
        boolean plain = (method.access & (Opcodes.ACC_PUBLIC | Opcodes.ACC_SYNTHETIC)) == Opcodes.ACC_PUBLIC
                && !method.name.startsWith("<")
                && method.desc.endsWith(")V");
        return plain && classes.lineage(type.name).anyMatch(each -> marksAsTest(each, method));
    }

    /** JUnit 3 goes by the name. TestNG's annotation on a class stands for each instance method without one. */
    private static boolean marksAsTest(ClassNode type, MethodNode method) {
        return ("junit/framework/TestCase".equals(type.superName)
                        && method.name.startsWith("test")
                        && method.desc.equals("()V"))
                || ((method.access & Opcodes.ACC_STATIC) == 0
                        && annotations(type.visibleAnnotations)
                                .anyMatch(each -> each.desc.equals("Lorg/testng/annotations/Test;"))
                        && annotations(method.visibleAnnotations)
                                .noneMatch(each -> each.desc.startsWith("Lorg/testng/")));
    }

    /** Whether an annotation marks a test. It follows composed annotations, which may annotate each other. */
    private boolean marksTest(AnnotationNode annotation, Set<String> seen) {
        return TEST_ANNOTATION.matcher(annotation.desc).matches()
                || (seen.add(annotation.desc)
                        && classes.lineage(Type.getType(annotation.desc).getInternalName())
                                .flatMap(type -> annotations(type.visibleAnnotations))
                                .anyMatch(each -> marksTest(each, seen)));
    }

    /** The name of a test in reports. Spock keeps that of a feature in an annotation. */
    static String sourceName(MethodNode method) {
        return annotations(method.visibleAnnotations)
                .filter(each -> each.desc.endsWith("/FeatureMetadata;"))
                .map(each -> each.values.get(each.values.indexOf("name") + 1).toString())
                .findFirst()
                .orElse(method.name);
    }

    private static Stream<AnnotationNode> annotations(List<AnnotationNode> listOrNull) {
        return Stream.ofNullable(listOrNull).flatMap(List::stream);
    }
}
