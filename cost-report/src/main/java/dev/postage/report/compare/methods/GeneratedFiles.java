package dev.postage.report.compare.methods;

import dev.postage.report.cost.code.EditedMethod;
import dev.postage.report.cost.code.Edits;
import dev.postage.report.document.text.PlainText;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.objectweb.asm.tree.MethodInsnNode;

/**
 * The source files that the build has generated with other code than before. Git does not know of them, so only the
 * compiled classes show that they have changed.
 *
 * @param names without folders, and sorted
 * @param changed the names of the files that have changed in Git
 */
public record GeneratedFiles(List<String> names, Collection<String> changed) {
    private static final int MAX_NAMED = 3;

    /**
     * Finds those in which a changed method makes a call, since only calls have lines.
     *
     * @param unchanged the names of the other files in Git
     */
    public static GeneratedFiles in(Edits edits, Collection<String> changed, Set<String> unchanged) {
        return new GeneratedFiles(
                edits.methods().values().stream()
                        .filter(GeneratedFiles::makesCalls)
                        .map(method -> method.change().sourceFile())
                        .filter(file -> file.contains(".") && !changed.contains(file) && !unchanged.contains(file))
                        .distinct()
                        .sorted()
                        .toList(),
                changed);
    }

    private static boolean makesCalls(EditedMethod method) {
        return method.code().stream()
                .flatMap(code -> Stream.of(code.instructions.toArray()))
                .anyMatch(MethodInsnNode.class::isInstance);
    }

    /** Tells the reader not to look for them in the repository; empty if there are none. */
    public Optional<String> note() {
        List<String> described = names.stream()
                .map(name -> name
                        + sourceOf(name).map(" (probably from %s)"::formatted).orElse(""))
                .toList();
        return names.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        "Generated code has changed: " + PlainText.abridged(described, ", ", MAX_NAMED, "file") + ".");
    }

    /** Generators name a class after its source, as in {@code OrderMapperImpl} or {@code AutoValue_Order}. */
    private Optional<String> sourceOf(String generated) {
        return changed.stream()
                .filter(file -> !stem(file).isEmpty() && stem(generated).contains(stem(file)))
                .max(Comparator.comparingInt(file -> stem(file).length()));
    }

    private static String stem(String file) {
        return file.replaceAll("\\..*|[-_]", "").toLowerCase(Locale.ROOT);
    }
}
