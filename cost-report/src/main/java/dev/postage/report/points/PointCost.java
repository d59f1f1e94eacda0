package dev.postage.report.points;

import dev.postage.report.runs.MethodKey;
import java.util.List;

/**
 * What one test or other delivery point costs, with all that it calls on its thread.
 *
 * @param method the method under its source name, in the class whose object ran it
 * @param thrown how many runs an exception has ended
 * @param first the first run in each JVM, which holds what is done only once, such as loading classes
 * @param later all other runs
 * @param jvmName the method's name in its class file, by which older baselines and limits know it
 */
public record PointCost(MethodKey method, long thrown, RunCosts first, RunCosts later, String jvmName) {

    /** One whose source name is its JVM name. */
    public PointCost(MethodKey method, long thrown, RunCosts first, RunCosts later) {
        this(method, thrown, first, later, method.name());
    }

    /** The names that a limit's pattern may match: {@link #name()}, and the same with the JVM name. */
    public List<String> names() {
        return List.of(name(), method.className() + "." + jvmName);
    }

    /** By which limits know it; methods of one name in one class share it. */
    public String name() {
        return method.className() + "." + method.name();
    }

    /** The runs that tell best what it costs: the later ones where there are any. */
    public RunCosts usual() {
        return later.none() ? first : later;
    }

    /** How often it ran. */
    public long runs() {
        return first.runs() + later.runs();
    }

    PointCost plus(PointCost other) {
        return new PointCost(method, thrown + other.thrown, first.plus(other.first), later.plus(other.later), jvmName);
    }
}
