package dev.postage.report.compare.selection;

import dev.postage.report.code.classes.CompiledClass;
import dev.postage.report.code.classes.MethodCode;
import dev.postage.report.files.Sha256;
import dev.postage.report.runs.MethodKey;
import dev.postage.report.runs.SourceNames;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.MethodNode;

/**
 * The digests of the classes that share one stable name, with what runs apart from what does not.
 *
 * @param declarations digests of its supertypes, fields, constants and annotations, including those of its methods
 * @param annotated whether a framework may find it by an annotation
 * @param methods the digests of their code, by their stable names and descriptors
 * @param visible the name and descriptor of each method that other classes can call or inherit
 */
public record ClassOutline(
        boolean ofTests,
        Set<String> declarations,
        boolean annotated,
        Map<String, Set<String>> methods,
        Set<String> visible) {
    static final ClassOutline ABSENT = new ClassOutline(false, Set.of(), false, Map.of(), Set.of());

    /** By the stable name of the class. */
    static Map<String, ClassOutline> of(List<CompiledClass> classes) {
        Map<String, ClassOutline> outlines = new TreeMap<>();
        for (CompiledClass type : classes) {
            outlines.merge(SourceNames.stable(type.name()), of(type), ClassOutline::plus);
        }
        return outlines;
    }

    private static ClassOutline of(CompiledClass type) {
        Map<String, Set<String>> methods = new TreeMap<>();
        for (MethodCode method : type.methods()) {
            if (!method.key().descriptor().isEmpty()) {
                String exact = method.exact().map(MethodCode.Exact::digest).orElse("");
                MethodKey key = SourceNames.stable(method.key());
                methods.computeIfAbsent(key.name() + key.descriptor(), _ -> new TreeSet<>())
                        .add(method.digest() + exact);
            }
        }
        ClassNode node = type.file().parseDeclarations().orElseThrow();
        Set<String> visible = new TreeSet<>();
        for (MethodNode method : node.methods) {
            if ((method.access & Opcodes.ACC_PRIVATE) == 0 && !method.name.startsWith("<")) {
                visible.add(SourceNames.stable(method.name) + SourceNames.stable(method.desc));
            }
        }
        boolean annotated = type.mentions("RuntimeVisibleAnnotations");
        return new ClassOutline(type.ofTests(), Set.of(declarationsOf(node)), annotated, methods, visible);
    }

    private static String declarationsOf(ClassNode node) {
        node.methods.removeIf(method -> method.visibleAnnotations == null
                && method.visibleParameterAnnotations == null
                && method.annotationDefault == null);
        // these change with each new lambda or nested class
        node.innerClasses.clear();
        node.nestMembers = null;
        node.sourceDebug = null;
        ClassWriter writer = new ClassWriter(0);
        node.accept(writer);
        return Sha256.abbreviated(Base64.getEncoder().encodeToString(writer.toByteArray()));
    }

    private ClassOutline plus(ClassOutline other) {
        Map<String, Set<String>> all = new TreeMap<>(methods);
        other.methods.forEach((name, digests) -> all.merge(name, digests, ClassOutline::union));
        return new ClassOutline(
                ofTests && other.ofTests,
                union(declarations, other.declarations),
                annotated || other.annotated,
                all,
                union(visible, other.visible));
    }

    static Set<String> union(Set<String> some, Set<String> others) {
        Set<String> all = new TreeSet<>(some);
        all.addAll(others);
        return all;
    }
}
