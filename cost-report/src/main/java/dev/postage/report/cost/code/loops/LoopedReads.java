package dev.postage.report.cost.code.loops;

import dev.postage.report.cost.code.classes.MainCode;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;

/**
 * Counts in the class files how many reads the loops of a method can make for each item. That shows whether a loop
 * already read at a commit whose tests never ran it. Not thread-safe.
 */
public final class LoopedReads {
    private static final String READING = "java/sql/\\w*#executeQuery|org/springframework/jdbc/.*#query.*"
            + "|org/springframework/web/client/.*#(get\\w+|exchange|retrieve)|java/net/http/HttpClient#send.*";
    private static final String ITERATING = "java/util/stream/.*|kotlin/(sequences|collections)/.*"
            + "|org/springframework/data/domain/.*|.*#(forEach|removeIf|replaceAll|sort)";
    private static final Pattern QUERY_OR_PATH = Pattern.compile("(?is)\\s*((select|from|with)\\s|/|https?:).*");

    /** The number of call paths can double with each level. */
    private static final long MOST_PATHS = 1L << 40;

    private final MainCode code;
    private final MainLoops loops;
    private final DatabaseCalls database;
    private final Set<String> reading = new HashSet<>();
    private final Set<String> iterating = new HashSet<>();
    private final Map<MethodNode, Reads> totals = new HashMap<>();

    /**
     * What some code can read.
     *
     * @param calls its call paths that end in a query, request or look-up
     * @param associations the fields that JPA may load for it
     * @param marks the texts, types and names by which those reads are recognised in another place
     */
    public record Reads(long calls, Set<String> associations, Set<String> marks) {
        static final Reads NONE = new Reads(0, Set.of(), Set.of());

        /** How many there are of a kind. */
        public long of(ItemCall.Kind kind) {
            return kind == ItemCall.Kind.LAZY_ASSOCIATION ? associations.size() : calls;
        }

        /** Whether both may be the same reads. */
        public boolean resemble(Reads other) {
            return (marks.isEmpty() && other.marks.isEmpty())
                    || marks.stream()
                            .anyMatch(one -> other.marks.stream()
                                    .anyMatch(another -> hasWordsOf(one, another) || hasWordsOf(another, one)));
        }

        /** A query that moves may also gain or lose a column. */
        private static boolean hasWordsOf(String text, String part) {
            return part.contains(" ") ? wordsOf(text).containsAll(wordsOf(part)) : text.equals(part);
        }

        private static Set<String> wordsOf(String text) {
            Set<String> words = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
            words.addAll(List.of(text.split("\\W+", 0)));
            return words;
        }

        Reads plus(Reads other) {
            return new Reads(
                    Math.min(MOST_PATHS, calls + other.calls),
                    union(associations, other.associations),
                    union(marks, other.marks));
        }

        Reads marked(Set<String> more) {
            return equals(NONE) ? this : plus(new Reads(0, Set.of(), more));
        }

        private static Set<String> union(Set<String> one, Set<String> other) {
            return other.isEmpty()
                    ? one
                    : Stream.concat(one.stream(), other.stream()).collect(Collectors.toSet());
        }
    }

    /** @param seen what the tests of the later commit have shown; the same for both commits */
    public LoopedReads(MainLoops loops, List<ItemCall> seen) {
        this.code = loops.code();
        this.loops = loops;
        this.database = new DatabaseCalls(code);
        seen.stream().filter(ItemCall::reads).forEach(call -> {
            reading.addAll(call.clues().reading());
            iterating.addAll(call.clues().iterating());
        });
    }

    /** What the method with this call's loop reads for each item, in all its loops. */
    public Reads beside(ItemCall call) {
        return inLoopsOf(call.clues().family());
    }

    /** What each method read for each item here, once for each read of this kind that it has lost in the later code. */
    public List<Reads> lostIn(LoopedReads later, ItemCall.Kind kind) {
        List<Reads> lost = new ArrayList<>();
        code.methodsNotIn(later.code).map(MainCode.Method::family).distinct().forEach(family -> {
            Reads before = inLoopsOf(family);
            long fewer = before.of(kind) == 0
                    ? 0
                    : before.of(kind) - later.inLoopsOf(family).of(kind);
            lost.addAll(Collections.nCopies((int) Math.max(0, Math.min(Byte.MAX_VALUE, fewer)), before));
        });
        return lost;
    }

    private Reads inLoopsOf(String family) {
        return code.family(family)
                .map(method -> sum(method, each -> isLooped(method, each)).marked(textsOf(method)))
                .reduce(Reads.NONE, Reads::plus);
    }

    private boolean isLooped(MainCode.Method method, AbstractInsnNode each) {
        return !loops.of(method).around(each).isEmpty()
                || (each instanceof InvokeDynamicInsnNode function
                        && loops.of(method)
                                .consumerOf(function)
                                .filter(consumer ->
                                        iterates(consumer) || iterating.contains(consumer.owner + "#" + consumer.name))
                                .filter(consumer -> loops.appliesToItems(method, function, consumer))
                                .isPresent());
    }

    /** Whether a call is known to run its function for each element. */
    static boolean iterates(MethodInsnNode call) {
        return (call.owner + "#" + call.name).matches(ITERATING);
    }

    private Reads sum(MainCode.Method method, Predicate<AbstractInsnNode> counted) {
        Reads sum = Reads.NONE;
        for (AbstractInsnNode each : method.node().instructions) {
            boolean mayRead =
                    database.getsAssociation(each) || MainCode.Target.of(each).isPresent();
            Reads reads = mayRead && counted.test(each) ? readsOf(each) : Reads.NONE;
            sum = reads.equals(Reads.NONE) || loops.of(method).isOccasional(each) ? sum : sum.plus(reads);
        }
        return sum;
    }

    private Reads readsOf(AbstractInsnNode each) {
        if (each instanceof FieldInsnNode field) {
            return new Reads(0, Set.of(field.owner + "." + field.name), Set.of(field.name));
        }
        MainCode.Target target = MainCode.Target.of(each).orElseThrow();
        List<MainCode.Method> methods = code.implementations(target);
        boolean reads = reading.contains(target.qualifiedName())
                || target.qualifiedName().matches(READING)
                || (methods.isEmpty() && !DatabaseCalls.writes(target) && database.usesDatabase(target));
        return reads
                ? new Reads(1, Set.of(), code.has(target.owner()) ? Set.of(target.qualifiedName()) : Set.of())
                : methods.stream().map(this::total).reduce(Reads.NONE, Reads::plus);
    }

    private Reads total(MainCode.Method method) {
        if (totals.putIfAbsent(method.node(), Reads.NONE) == null) {
            Set<String> texts = textsOf(method);
            // a helper that runs any query says nothing about which one has moved
            totals.put(
                    method.node(),
                    sum(method, each -> true).marked(texts).marked(texts.isEmpty() ? texts : Set.of(method.owner())));
        }
        return totals.get(method.node());
    }

    /** Its constants that may say what is read: a query, the path of a request, or the class of an entity. */
    private static Set<String> textsOf(MainCode.Method method) {
        return Stream.of(method.node().instructions.toArray())
                .flatMap(each -> each instanceof LdcInsnNode constant
                        ? Stream.of(constant.cst)
                        : each instanceof InvokeDynamicInsnNode concat
                                ? Stream.of(concat.bsmArgs).filter(String.class::isInstance)
                                : Stream.empty())
                .filter(constant -> constant instanceof Type
                        || QUERY_OR_PATH.matcher(constant.toString()).matches())
                .map(Object::toString)
                .collect(Collectors.toSet());
    }
}
