package dev.postage.report.code.directives;

import dev.postage.report.code.changes.Edits;
import dev.postage.report.code.classes.MainCode;
import dev.postage.report.code.classes.ValueFlow;
import dev.postage.report.runs.MethodKey;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * A hot method, with every method that it may call according to the class files. The keys are stable names.
 *
 * @param reach the methods of the main code that it may call, and the hot method itself
 * @param direct the methods that it reaches through calls with only one possible target, so not through an interface,
 *     an overridden method or a function
 * @param usesLibraries whether any method in {@code reach} calls a class outside the project and the JDK
 * @param byName whether it was selected only by name, along with all its overloads, so that a test of any overload is
 *     enough
 */
public record HotPath(
        MethodKey method, Set<MethodKey> reach, Set<MethodKey> direct, boolean usesLibraries, boolean byName) {

    /** @param start methods that have the same key */
    static HotPath from(List<MainCode.Method> start, MainCode code, boolean byName) {
        Set<MainCode.Method> reached = ValueFlow.closure(start, code::calleesOf);
        return new HotPath(
                start.getFirst().key(),
                reached.stream().map(MainCode.Method::key).collect(Collectors.toSet()),
                ValueFlow.closure(start, code::certainCalleesOf).stream()
                        .map(MainCode.Method::key)
                        .collect(Collectors.toSet()),
                reached.stream()
                        .flatMap(MainCode.Method::targets)
                        .map(MainCode.Target::owner)
                        .anyMatch(owner -> !code.has(owner) && !owner.startsWith("java/") && !owner.startsWith("[")),
                byName);
    }

    /** Whether the hot method may call an edited method or an upgraded library. */
    public boolean mayCallChange(Edits edits, boolean otherLibraries) {
        return (otherLibraries && usesLibraries)
                || !Collections.disjoint(reach, edits.methods().keySet());
    }
}
