package dev.postage.report.code.loops;

import dev.postage.report.code.classes.MainCode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Answers whether a read for each item is new, from what the class files of both commits show.
 *
 * <p>A read is new if the loops of its method read more things than at the base, and the loop has not just moved. A new
 * read therefore passes if it replaces another. The answer is unknown if an unchanged loop that reads and writes gains
 * a read further down, if one such method is new and another is gone, or if another method loses the same read.
 */
public final class LoopHistory {
    /** A loop that gives each job its own transaction cannot read ahead, so it needs no such advice. */
    public static final Answer JOB =
            Answer.unknown("whether it can be avoided, because the loop already read and wrote for each item");

    private static final Answer MAYBE_MOVED =
            Answer.unknown("whether it is new, because the change also removes such a read from another loop");

    /** A loop may move into a helper of a helper. */
    private static final int MOST_CALLS_OF_MOVE = 3;

    private final MainCode earlierCode;
    private final MainCode laterCode;
    private final Map<String, List<ItemCall>> before;
    private final Map<String, List<ItemCall>> now;

    /** Both lists come from {@link ItemCalls#allIn}. */
    public LoopHistory(MainCode earlierCode, List<ItemCall> before, MainCode laterCode, List<ItemCall> now) {
        this.earlierCode = earlierCode;
        this.laterCode = laterCode;
        this.before = before.stream().collect(Collectors.groupingBy(ItemCall::home));
        this.now = now.stream().collect(Collectors.groupingBy(ItemCall::home));
    }

    /**
     * The answer for a read of the later commit, on whose way a method was edited.
     *
     * @param startChanged whether the line of the loop has changed
     * @param loopChanged whether that line, or one of the lines in the loop that lead to the read, has
     * @param wayChanged whether any line on its way has
     */
    public Answer isNew(ItemCall call, boolean startChanged, boolean loopChanged, boolean wayChanged) {
        List<ItemCall> gained = without(now, before, call.home(), call);
        if (readsIn(now, call.home(), call).noneMatch(each -> resemble(each, call))) {
            // only a test can show this call, for example if an event triggers it
            return wayChanged && readsIn(before, call.home(), call).findAny().isEmpty() ? Answer.YES : Answer.NO;
        }
        List<ItemCall> lost = before.keySet().stream()
                .flatMap(home -> without(before, now, home, call).stream())
                .toList();
        long replaced =
                lost.stream().filter(each -> each.home().equals(call.home())).count();
        if (gained.stream().noneMatch(each -> resemble(each, call)) || gained.size() <= replaced) {
            return Answer.NO;
        }
        // a read has only moved if its loop has, so an old loop in an unrelated method has gained it
        boolean newLoop = startChanged || lacks(earlierCode, call.home());
        List<ItemCall> alike =
                lost.stream().filter(each -> resemble(each, call)).toList();
        if (alike.stream().anyMatch(each -> areRelated(each.home(), call.home()))) {
            return newLoop ? Answer.NO : MAYBE_MOVED;
        } else if (newLoop && !alike.isEmpty()) {
            // two doubts would hide the loop
            return call.certain().equals(Answer.YES) ? MAYBE_MOVED : Answer.YES;
        } else if (lacks(earlierCode, call.home()) && lost.stream().anyMatch(each -> lacks(laterCode, each.home()))) {
            return Answer.unknown("whether it is new, because the change also removes a method with such a loop");
        }
        List<ItemCall> old = readsIn(before, call.home(), call).toList();
        if (call.certain().doubt().isPresent()) {
            // what an old call may read further down says nothing about its loop
            return old.stream().anyMatch(each -> each.firstCall().equals(call.firstCall())) ? Answer.NO : Answer.YES;
        }
        boolean job = !loopChanged
                && !old.isEmpty()
                && before.get(call.home()).stream().anyMatch(each -> !each.reads());
        return job ? JOB : Answer.YES;
    }

    /** Whether a method was renamed or moved to another class, or has had code extracted or inlined. */
    private boolean areRelated(String from, String to) {
        boolean keepsClassOrName =
                from.startsWith(to.substring(0, to.indexOf('#') + 1)) || from.endsWith(to.substring(to.indexOf('#')));
        return (keepsClassOrName && lacks(laterCode, from) && lacks(earlierCode, to))
                || calls(laterCode, from, to)
                || calls(earlierCode, to, from);
    }

    private static boolean calls(MainCode code, String caller, String callee) {
        List<MainCode.Method> reached = code.family(caller).toList();
        for (int depth = 0; depth < MOST_CALLS_OF_MOVE; depth++) {
            reached = reached.stream().flatMap(code::calleesOf).distinct().toList();
            if (reached.stream().anyMatch(method -> method.family().equals(callee))) {
                return true;
            }
        }
        return false;
    }

    private static boolean lacks(MainCode code, String method) {
        return code.family(method).findAny().isEmpty();
    }

    /** The reads of a method at one commit, less one for each that it has at the other. */
    private static List<ItemCall> without(
            Map<String, List<ItemCall>> one, Map<String, List<ItemCall>> other, String home, ItemCall like) {
        List<ItemCall> rest = new ArrayList<>(readsIn(one, home, like).toList());
        readsIn(other, home, like)
                .forEach(known -> rest.stream()
                        .filter(each -> resemble(each, known))
                        .findFirst()
                        .ifPresent(rest::remove));
        return rest;
    }

    /** Code gets far more associations than it loads, so they are only compared with each other. */
    private static Stream<ItemCall> readsIn(Map<String, List<ItemCall>> all, String home, ItemCall like) {
        return all.getOrDefault(home, List.of()).stream().filter(each -> each.reads() && isLazy(each) == isLazy(like));
    }

    private static boolean isLazy(ItemCall call) {
        return call.use().kind() == ItemCall.Kind.LAZY_ASSOCIATION;
    }

    /** Whether two calls may be the same one. A query that moves may also gain or lose a column. */
    private static boolean resemble(ItemCall one, ItemCall other) {
        return other.use().subject().equals(ItemCall.ANY_ASSOCIATION)
                || hasWordsOf(one.use().subject(), other.use().subject())
                || hasWordsOf(other.use().subject(), one.use().subject());
    }

    private static boolean hasWordsOf(String text, String part) {
        return part.contains(" ") ? wordsOf(text).containsAll(wordsOf(part)) : text.equals(part);
    }

    private static Set<String> wordsOf(String text) {
        Set<String> words = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
        words.addAll(List.of(text.split("\\W+", 0)));
        return words;
    }
}
