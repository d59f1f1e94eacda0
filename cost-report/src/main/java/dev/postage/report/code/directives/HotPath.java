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
 * A hot method, with all that it may call as far as the class files show. The keys are stable.
 *
 * @param reach the methods of the main code, including itself
 * @param direct those that it reaches by calls with only one possible target, and so not through an interface, an
 *     overridden method or a function
 * @param usesLibraries whether any of them calls a class outside the project and the JDK
 * @param byName whether it is only hot with all its overloads, so that a test of any of them will do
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

    /** Whether it may call an edited method or an upgraded library. */
    public boolean mayCallChange(Edits edits, boolean otherLibraries) {
        return (otherLibraries && usesLibraries)
                || !Collections.disjoint(reach, edits.methods().keySet());
    }
}
