package dev.postage.agent.counts;

import java.util.List;
import java.util.Optional;

/**
 * The code that the tests and listeners of one JVM ran, and which part of their cost was one-time work.
 *
 * <p>The class files are the project's originals, so that the reporting JVM can compute digests without another agent's
 * probes.
 *
 * @param classFiles the project's classes that were loaded, each with all classes nested in its top-level class
 * @param units the project's methods and the libraries that a test or listener ran
 * @param points one element for each of {@link RawCounts#points()}, in the same order
 * @param resources the project's main resources; empty if they were not recorded
 * @param production empty unless the agent counted the scaffolding separately
 */
public record CodeCounts(
        List<ClassFile> classFiles,
        List<Unit> units,
        List<Point> points,
        Optional<List<OwnResource>> resources,
        Optional<ProductionCounts> production) {

    public CodeCounts {
        classFiles = List.copyOf(classFiles);
        units = List.copyOf(units);
        points = List.copyOf(points);
    }

    /** Code whose resources are unknown. */
    public CodeCounts(List<ClassFile> classFiles, List<Unit> units, List<Point> points) {
        this(classFiles, units, points, Optional.empty(), Optional.empty());
    }

    /** The same code with these resources. */
    public CodeCounts withResources(Optional<List<OwnResource>> found) {
        return new CodeCounts(classFiles, units, points, found, production);
    }

    /**
     * A class file as it is stored, before any agent has changed it.
     *
     * @param ofTests whether it is from a folder or jar to which a build writes only tests
     * @param bytes not copied
     */
    @SuppressWarnings("ArrayRecordComponent") // megabytes that are only passed on, and never compared
    public record ClassFile(boolean ofTests, byte[] bytes) {}

    /** A piece of code whose use is recorded. */
    public sealed interface Unit {}

    /** A method of the project. */
    public record Method(MethodName name) implements Unit {}

    /**
     * A jar that the project did not build.
     *
     * @param fileName without folders
     * @param digest of its class files, not negative; 0 if it could not be read
     */
    public record Library(String fileName, long digest) implements Unit {}

    /**
     * What a unit cost in all runs of one test, without its callees and without one-time work.
     *
     * @param unit an index of {@link #units()}
     * @param blocks objects and arrays; this and {@code bytes} are 0 for a library
     */
    public record Use(int unit, long instructions, long blocks, long bytes) {}

    /**
     * The details of one test or listener.
     *
     * @param firstOneTime the one-time work in its first run; older files have only its three standard metrics
     * @param laterOneTime the same for all later runs together
     * @param uses the units that it ran
     * @param arguments a digest of the arguments of all its runs, if the option {@code test} names it, and else 0. The
     *     digests of several JVMs add up modulo 256. It has only 8 bits, so that it cannot confirm a guess of a secret
     * @param problem why its counts cannot be trusted, as a clause; empty if they can
     * @param handedOver empty unless it is a test whose work was followed to other threads
     * @param inclusive empty without the agent's option {@code methods}
     */
    public record Point(
            PointCounts.Cost firstOneTime,
            PointCounts.Cost laterOneTime,
            List<Use> uses,
            int arguments,
            String problem,
            Optional<HandedOver> handedOver,
            List<InclusiveCost> inclusive) {
        public Point {
            arguments &= 0xFF;
            uses = List.copyOf(uses);
        }

        /** Details without the work of other threads. */
        public Point(
                PointCounts.Cost firstOneTime,
                PointCounts.Cost laterOneTime,
                List<Use> uses,
                int arguments,
                String problem) {
            this(firstOneTime, laterOneTime, uses, arguments, problem, Optional.empty(), List.of());
        }

        /** The same details with this work of other threads. */
        public Point with(Optional<HandedOver> work) {
            return new Point(firstOneTime, laterOneTime, uses, arguments, problem, work, inclusive);
        }

        /** The same details with these costs of methods. */
        public Point with(List<InclusiveCost> costs) {
            return new Point(firstOneTime, laterOneTime, uses, arguments, problem, handedOver, costs);
        }
    }

    /**
     * The work that a test has handed to other threads, which its {@link PointCounts} and its other details leave out.
     *
     * @param first the cost in the test's first run, with one-time work
     * @param later the cost in all later runs together
     * @param lowest the minimum of each metric in a later run, on all threads including its own
     * @param highest the maximum of each metric, likewise
     * @param details the one-time work and the code of the other threads
     * @param unfinished whether a failed run was still at work when the JVM exited, which makes the costs lower bounds
     */
    public record HandedOver(
            PointCounts.Cost first,
            PointCounts.Cost later,
            PointCounts.Cost lowest,
            PointCounts.Cost highest,
            Point details,
            boolean unfinished) {

        HandedOver with(Point other) {
            return new HandedOver(first, later, lowest, highest, other, unfinished);
        }
    }
}
