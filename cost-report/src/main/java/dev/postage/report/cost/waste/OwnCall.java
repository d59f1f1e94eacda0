package dev.postage.report.cost.waste;

import dev.postage.agent.counts.SourceSite;
import dev.postage.report.cost.lines.LineCollector;
import dev.postage.report.runs.CallTree;
import dev.postage.report.runs.Counts;
import dev.postage.report.runs.LineCost;
import dev.postage.report.runs.MethodKey;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A call in the program's own code, on one call path. Counts are totals of all messages.
 *
 * @param caller the nearest such call above it
 * @param parent the index of its caller in the tree, which the other calls of this invocation share
 * @param runs how often it was made
 * @param frames the methods of libraries and the JDK below it, down to the next call of the program's own. The
 *     first includes all others
 */
record OwnCall(Optional<OwnCall> caller, int parent, MethodKey method, SourceSite site, long runs, List<Frame> frames) {

    /** @param depth 1 for the method that is called; 0 for the call itself, at which some metrics are counted */
    record Frame(MethodKey method, int depth, Counts self, Counts inclusive) {}

    /** The calls in a tree that was counted with the agent's option {@code lines}. */
    static List<OwnCall> in(CallTree tree) {
        List<Counts> inclusive = tree.inclusive();
        List<OwnCall> all = new ArrayList<>();
        List<Optional<OwnCall>> payers = new ArrayList<>();
        int[] depths = new int[inclusive.size()];
        for (int i = 0; i < depths.length; i++) {
            CallTree.Call call = tree.calls().get(i);
            Optional<OwnCall> payer = call.caller() < 0 ? Optional.empty() : payers.get(call.caller());
            Optional<SourceSite> site = SourceSite.in(call.method().descriptor());
            if (site.isPresent()) {
                MethodKey method = new MethodKey(
                        call.method().className(),
                        call.method().name(),
                        SourceSite.removeFrom(call.method().descriptor()));
                // a call is a stretch of one instruction
                long runs = call.self().instructions();
                payer = Optional.of(new OwnCall(payer, call.caller(), method, site.get(), runs, new ArrayList<>()));
                if (runs > 0 && !site.get().callee().isEmpty()) {
                    all.add(payer.get());
                }
            } else if (payer.isPresent()) {
                depths[i] = depths[call.caller()] + 1;
            }
            if (payer.isPresent()) {
                payer.get().frames.add(new Frame(call.method(), depths[i], call.self(), inclusive.get(i)));
            }
            payers.add(payer);
        }
        return all;
    }

    /** The method that it calls, without its package: {@code String#matches}. */
    String callee() {
        return site.callee().substring(site.callee().lastIndexOf('.') + 1);
    }

    boolean calls(Pattern callee) {
        return callee.matcher(callee()).matches();
    }

    /** The cost of everything below it. */
    Counts inclusive() {
        return frames.getFirst().inclusive;
    }

    /** Its cost without that of the program's own code further down. */
    Counts cost() {
        return frames.stream().map(Frame::self).reduce(Counts.ZERO, Counts::plus);
    }

    /** The outermost of its frames that pass a test. */
    List<Frame> outermost(Predicate<Frame> test) {
        List<Frame> found = new ArrayList<>();
        int inside = Integer.MAX_VALUE;
        for (Frame frame : frames) {
            if (frame.depth > 0 && frame.depth <= inside) {
                inside = test.test(frame) ? frame.depth : Integer.MAX_VALUE;
                if (inside == frame.depth) {
                    found.add(frame);
                }
            }
        }
        return found;
    }

    /** The same call with only one of its frames, and those below that. */
    OwnCall below(Frame top) {
        Stream<Frame> callees = frames.stream().skip(indexOf(top) + 1L).takeWhile(frame -> frame.depth > top.depth);
        List<Frame> subtree = Stream.concat(Stream.of(top), callees).toList();
        return new OwnCall(caller, parent, method, site, runs, subtree);
    }

    /** The frames that lead to one of its frames, the nearest first. */
    List<Frame> callersOf(Frame callee) {
        List<Frame> callers = new ArrayList<>();
        for (int i = indexOf(callee), depth = callee.depth; i >= 0 && depth > 1; i--) {
            if (frames.get(i).depth < depth) {
                callers.add(frames.get(i));
                depth--;
            }
        }
        return callers;
    }

    /** Two paths may have equal frames. */
    @SuppressWarnings("ReferenceEquality")
    private int indexOf(Frame frame) {
        return IntStream.range(0, frames.size())
                .filter(i -> frames.get(i) == frame)
                .findFirst()
                .orElseThrow();
    }

    /** For {@code super(...)} and {@code this(...)}, the call that creates the object; otherwise this call. */
    OwnCall outsideConstructors() {
        boolean chained =
                site.callee().equals(SourceSite.SUPER) || site.callee().equals(SourceSite.THIS);
        return chained ? caller.map(OwnCall::outsideConstructors).orElse(this) : this;
    }

    /** Its line, without a cost. */
    LineCost place() {
        return LineCost.at(method.className(), LineCollector.steadyName(method.name()), site.file(), site.line());
    }
}
