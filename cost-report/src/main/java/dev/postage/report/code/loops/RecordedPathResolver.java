package dev.postage.report.code.loops;

import dev.postage.agent.counts.ReadPath;
import dev.postage.report.code.classes.MainCode;
import dev.postage.report.code.classes.ValueFlow;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;

/** Maps the call paths that the agent recorded at run time to call sites in the class files. Not thread-safe. */
final class RecordedPathResolver {
    private static final Pattern MEMOISING = Pattern.compile("kotlin\\.\\w*Lazy.*|com\\.google\\..*Memoizing.*"
            + "|org\\.springframework\\..*(SingletonSupplier|\\.Lazy)#.*");

    /** The names of calls that the agent counts in the caller, so that the recorded path has no callee for them. */
    private static final String COUNTED_BY_CALLER = "execute.*|send.*";

    /** The library calls that the agent saw running the rest of a path once for each element. */
    final Set<AbstractInsnNode> looping = new HashSet<>();

    private final MainLoops loops;

    RecordedPathResolver(MainLoops loops) {
        this.loops = loops;
    }

    /**
     * Returns the call sites of a path, outermost first, or an empty list if its last frame is not in the class files.
     * Other missing frames, such as those that AspectJ generates, are skipped. The frames that lead to a memoised value
     * are dropped too, because it is computed only once.
     */
    List<Site> sitesOf(ReadPath path) {
        List<Site> sites = new ArrayList<>();
        Optional<Site> last = Optional.empty();
        for (ReadPath.Step step : path.steps()) {
            last = loops.code().methodsOf(step.className().replace('.', '/')).stream()
                    .filter(method -> method.node().name.equals(step.method()))
                    .flatMap(method -> callsAt(step, method))
                    .findFirst()
                    .map(call -> functionAt(call, step));
            last.ifPresent(sites::add);
            if (MEMOISING.matcher(step.callee()).matches()) {
                sites.clear();
            }
        }
        return last.isPresent() ? sites : List.of();
    }

    /**
     * Returns the calls on a step's line that may be the recorded one, likeliest first. If no name matches, any
     * interface call outside {@code java.util} may be: a stack trace hides a lambda's class, and shows only its body.
     */
    private Stream<Site> callsAt(ReadPath.Step step, MainCode.Method method) {
        List<MethodInsnNode> calls = method.instructions()
                .filter(each ->
                        each instanceof MethodInsnNode && ValueFlow.siteOf(each).line() == step.line())
                .map(MethodInsnNode.class::cast)
                .toList();
        List<MethodInsnNode> named = calls.stream()
                .filter(call -> step.callee().isEmpty()
                        ? call.name.matches(COUNTED_BY_CALLER)
                        : step.callee().endsWith("#" + call.name))
                .toList();
        return (named.isEmpty()
                        ? calls.stream().filter(call -> call.itf && !call.owner.matches("java/util/\\w*"))
                        : named.stream())
                // a line can have a loop, and make the same call inside and outside it
                .sorted(Comparator.comparing(
                                (MethodInsnNode call) -> !step.callee().startsWith(call.owner.replace('/', '.') + "#"))
                        .thenComparing(call -> !loops.of(method).around(call).isEmpty()))
                .map(call -> new Site(method, call));
    }

    /** Replaces a library call that loops with the function that the calling method created for it, if there is one. */
    private Site functionAt(Site call, ReadPath.Step step) {
        if (step.looped().isEmpty()) {
            return call;
        }
        Optional<AbstractInsnNode> function = call.method()
                .functionsNamed(step.looped())
                // a function such as List::size loads a lazy collection; it does not process a chunk of the items
                .filter(each -> !new Site(call.method(), each).target().owner().startsWith("java/"))
                .min(Comparator.comparing(each ->
                        !loops.of(call.method()).flow.sourcesOf(call.at()).contains(each)));
        AbstractInsnNode loop = function.flatMap(loops.of(call.method())::consumerOf)
                .map(AbstractInsnNode.class::cast)
                .orElse(call.at());
        looping.add(loop);
        return function.map(each -> new Site(call.method(), each)).orElse(call);
    }
}
