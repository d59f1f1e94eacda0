package dev.postage.report.cost.code;

import dev.postage.report.runs.MethodKey;
import dev.postage.report.runs.SourceNames;
import java.util.List;
import java.util.NavigableSet;
import java.util.Set;
import org.objectweb.asm.tree.MethodNode;

/**
 * A new or changed method together with its lambdas.
 *
 * @param key its {@linkplain dev.postage.report.runs.SourceNames stable} name
 * @param lines the numbers of its lines that have code
 * @param changedLines those whose code is new in its class
 * @param kept the callees whose result it stores or returns
 * @param code its instructions and those of its lambdas
 * @param onlyInserts whether it has kept all its lines, and the new ones assign nothing
 */
public record EditedMethod(
        MethodKey key,
        CodeChange change,
        NavigableSet<Integer> lines,
        NavigableSet<Integer> changedLines,
        Set<String> kept,
        List<MethodNode> code,
        boolean onlyInserts) {
    /** Whether a line of a class is one of its changed lines. */
    public boolean hasChanged(String className, int line) {
        return changedLines.contains(line) && SourceNames.stable(className).equals(key.className());
    }
}
