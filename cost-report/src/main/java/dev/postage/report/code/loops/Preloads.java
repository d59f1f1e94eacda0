package dev.postage.report.code.loops;

import dev.postage.report.code.classes.MainCode;
import dev.postage.report.code.classes.ValueFlow;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.LdcInsnNode;

/**
 * Finds the look-ups that the persistence context may answer, because the main code has loaded such entities before.
 * A look-up that a test ran without SQL proves less: the test may have stored the entities in the same transaction.
 */
final class Preloads {
    private static final Pattern TYPE = Pattern.compile("L([\\w/$]+)[;<]");

    private final MainLoops loops;
    private final Declarations declarations;

    /** Each site on the way to such a look-up, with that look-up. */
    private final Set<List<Site>> preloaded = new HashSet<>();

    Preloads(MainLoops loops, Declarations declarations, List<CallChain> chains) {
        this.loops = loops;
        this.declarations = declarations;
        Map<MainCode.Method, List<CallChain>> loads = chains.stream()
                .filter(chain -> chain.access().kind() != ItemCall.Kind.LAZY_ASSOCIATION && !isLookUp(chain))
                .collect(Collectors.groupingBy(chain -> chain.head().method()));
        for (CallChain chain : chains) {
            List<CallChain> beside = loads.getOrDefault(chain.head().method(), List.of());
            if (isLookUp(chain) && beside.stream().anyMatch(load -> prepares(load, chain))) {
                chain.sites().forEach(site -> preloaded.add(List.of(site, chain.last())));
            }
        }
    }

    /** Whether a chain ends in such a look-up, and no test saw it run a statement. */
    boolean mayAnswer(CallChain chain) {
        return preloaded.contains(List.of(chain.head(), chain.last()))
                && (chain.unseen() > 0 || chain.statements().isEmpty());
    }

    private boolean isLookUp(CallChain chain) {
        return chain.access().kind() == ItemCall.Kind.QUERY
                && declarations.effectOf(chain.last().target()).equals(Optional.of(LibraryApi.Effect.LOOK_UP));
    }

    private boolean prepares(CallChain load, CallChain lookUp) {
        ValueFlow flow = loops.of(load.head().method()).flow;
        Site last = lookUp.last();
        return flow.indexOf(load.head().at()) < flow.indexOf(lookUp.head().at())
                && entitiesAt(last, loops.of(last.method()).flow.inputs(last.at()))
                        .anyMatch(entity -> loads(load, entity));
    }

    private boolean loads(CallChain load, String entity) {
        Site last = load.last();
        String name = entity.replaceFirst(".*[/$]", "");
        String selects = "(?i)((select (distinct )?\\w+ )?from |.* fetch \\w+\\.)" + name + "s?\\b.*";
        return load.access().statement().matches(selects)
                || entitiesAt(last, loops.of(last.method()).flow.sourcesOf(last.at()).stream())
                        .anyMatch(entity::equals);
    }

    /**
     * The entities that a call is declared to return, that its repository manages, or whose class is among these
     * values.
     */
    private Stream<String> entitiesAt(Site site, Stream<AbstractInsnNode> values) {
        MainCode.Target target = site.target();
        // javac names the library's interface in a method reference, and the project's only as what it captures
        String receiver =
                site.at() instanceof InvokeDynamicInsnNode function ? function.desc : "L" + target.owner() + ";";
        String results = declarations
                .declarationsOf(target)
                .map(method -> Objects.requireNonNullElse(method.signature, method.desc)
                        .replaceFirst(".*\\)", ""))
                .findFirst()
                .orElseGet(() -> target.descriptor().matches(".*\\)[VZIJ]") ? "" : typeArgumentsOf(receiver));
        String classes = values.map(value -> value instanceof LdcInsnNode constant ? constant.cst.toString() : "")
                .collect(Collectors.joining(" "));
        return typesIn(results + classes).filter(type -> loops.code().mentions(type, "/persistence/Entity;"));
    }

    private String typeArgumentsOf(String descriptor) {
        return typesIn(descriptor)
                .flatMap(loops.code().index()::lineage)
                .map(type -> Objects.requireNonNullElse(type.signature, ""))
                .collect(Collectors.joining());
    }

    private static Stream<String> typesIn(String signature) {
        return TYPE.matcher(signature).results().map(found -> found.group(1));
    }
}
