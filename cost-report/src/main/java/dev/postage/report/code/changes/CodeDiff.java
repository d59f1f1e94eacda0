package dev.postage.report.code.changes;

import dev.postage.report.code.changes.CodeChange.Kind;
import dev.postage.report.code.classes.CompiledClass;
import dev.postage.report.code.classes.GeneratedMethods;
import dev.postage.report.code.classes.MethodCode;
import dev.postage.report.code.classes.MethodCode.SourceLine;
import dev.postage.report.code.classes.MethodDigester;
import dev.postage.report.runs.MethodKey;
import dev.postage.report.runs.SourceNames;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds what has changed in the code since a baseline. A class or library that only one side has is not a change: a run
 * of other tests may not have loaded it, and code that is really new is reached through a method that has changed.
 */
public final class CodeDiff {
    /** The tokens of the calls that a for-each loop compiles to. A new call in the loop's body says more than these. */
    private static final Set<String> LOOP_CALLS = Stream.concat(
                    Stream.of("java.lang.Iterable", "java.util.Collection", "java.util.List", "java.util.Set")
                            .map(type -> new MethodKey(type, "iterator", "()Ljava/util/Iterator;")),
                    Stream.of(
                            new MethodKey("java.util.Iterator", "hasNext", "()Z"),
                            new MethodKey("java.util.Iterator", "next", "()Ljava/lang/Object;")))
            .map(MethodDigester::tokenOfCall)
            .collect(Collectors.toUnmodifiableSet());

    /** The baseline's methods of one class that have no counterpart yet. */
    private final List<SavedMethod> unmatched;

    private CodeDiff(List<SavedMethod> before) {
        this.unmatched = new ArrayList<>(before);
    }

    /** The changes, sorted by class. */
    public static List<CodeChange> between(SavedCode before, ProjectCode now) {
        return between(before, now, true);
    }

    /**
     * The changes, sorted by class.
     *
     * @param newMethodsDeclare whether a new method with code also counts as a change in the declaration of its class
     */
    public static List<CodeChange> between(SavedCode before, ProjectCode now, boolean newMethodsDeclare) {
        Set<String> known = before.topLevelClasses();
        List<CodeChange> changes = new ArrayList<>();
        SortedMap<String, List<MethodCode>> classes = now.byClass();
        classes.forEach((name, methods) -> {
            if (known.contains(CompiledClass.topLevel(name))) {
                List<SavedMethod> saved = before.classes().getOrDefault(name, List.of());
                changes.addAll(new CodeDiff(saved).changes(methods));
                inDetail(saved, methods, newMethodsDeclare).ifPresent(changes::add);
            }
        });
        before.classes().forEach((name, saved) -> {
            List<MethodCode> topLevel = classes.get(CompiledClass.topLevel(name));
            if (topLevel != null && hasLostAny(saved, classes.getOrDefault(name, List.of()))) {
                changes.add(ofClass(topLevel.getFirst(), false));
            }
        });
        // a provider is the data of its own tests, and says nothing about the others in its class
        changes.removeIf(change ->
                before.inventory().complete() && now.files().providers().contains(change.key()));
        changes.removeIf(it ->
                GeneratedMethods.isAspectGlue(it.key().className(), it.key().name()));
        return withoutRedundant(changes);
    }

    private static boolean hasLostAny(List<SavedMethod> saved, List<MethodCode> methods) {
        Set<String> now = methods.stream().map(CodeDiff::identity).collect(Collectors.toSet());
        return saved.stream().anyMatch(each -> !each.exact().isEmpty() && !now.contains(identity(each)));
    }

    /** Finds an edit that only the exact digests show, or a new member that a framework may discover. */
    private static Optional<CodeChange> inDetail(
            List<SavedMethod> saved, List<MethodCode> methods, boolean newMethodsDeclare) {
        Set<String> exact = saved.stream()
                .filter(each -> !each.exact().isEmpty())
                .map(each -> identity(each) + each.exact())
                .collect(Collectors.toSet());
        Set<String> identities = saved.stream().map(CodeDiff::identity).collect(Collectors.toSet());
        Set<String> names = saved.stream().map(SavedMethod::name).collect(Collectors.toSet());
        Predicate<MethodCode> differs = method -> method.exact().isPresent()
                && !exact.contains(identity(method) + method.exact().get().digest());
        Predicate<MethodCode> isNewMember = method -> isExposed(method)
                && (newMethodsDeclare || method.lines().isEmpty())
                && !names.contains(SourceNames.stable(method.key().name()));
        return methods.stream()
                .filter(method -> !exact.isEmpty() && differs.test(method))
                .filter(method -> identities.contains(identity(method)) || isNewMember.test(method))
                .max(Comparator.comparing(CodeDiff::isExposed))
                .map(method -> ofClass(method, isExposed(method)));
    }

    private static boolean isExposed(MethodCode method) {
        String className = method.key().className();
        return method.exact().orElseThrow().exposed()
                && SourceNames.stable(className).equals(className);
    }

    private static CodeChange ofClass(MethodCode member, boolean exposed) {
        String className = member.key().className();
        MethodKey key = exposed
                ? new MethodKey(className, MethodCode.MEMBERS, "")
                : new MethodKey(CompiledClass.topLevel(className), MethodCode.FILE, "");
        return new CodeChange(Kind.DECLARATION, key, member.sourceFile(), 0, false, false);
    }

    /** A change of a whole class only counts if no more precise one has been found. */
    private static List<CodeChange> withoutRedundant(List<CodeChange> changes) {
        Set<MethodKey> covered = new HashSet<>();
        for (CodeChange change : changes) {
            String className = change.key().className();
            String name = change.key().name();
            if (!name.equals(MethodCode.FILE)) {
                covered.add(new MethodKey(CompiledClass.topLevel(className), MethodCode.FILE, ""));
            }
            if (name.equals(MethodCode.DECLARATION) && change.kind() == Kind.DECLARATION) {
                covered.add(new MethodKey(className, MethodCode.MEMBERS, ""));
            }
        }
        return changes.stream()
                .filter(change -> !covered.contains(change.key()))
                .distinct()
                .toList();
    }

    private List<CodeChange> changes(List<MethodCode> methods) {
        Map<MethodCode, Optional<SavedMethod>> different = new LinkedHashMap<>();
        for (MethodCode method : withoutUnchanged(methods)) {
            Optional<SavedMethod> before = predecessor(method);
            before.ifPresent(unmatched::remove);
            different.put(method, before);
        }
        MovedMethods moved = new MovedMethods(different, unmatched);
        List<CodeChange> changes = new ArrayList<>();
        different.forEach((method, before) ->
                changes.add(before.map(saved -> changed(saved, method, moved)).orElseGet(() -> added(method, moved))));
        unmatched.stream()
                .filter(CodeDiff::mayBeInherited)
                .forEach(saved -> changes.add(removed(saved, methods.getFirst())));
        return changes;
    }

    /** Also removes the unchanged methods from {@link #unmatched}. */
    private List<MethodCode> withoutUnchanged(List<MethodCode> methods) {
        Set<String> before = unmatched.stream().map(CodeDiff::identity).collect(Collectors.toSet());
        Set<String> now = methods.stream().map(CodeDiff::identity).collect(Collectors.toSet());
        unmatched.removeIf(saved -> now.contains(identity(saved)));
        return methods.stream()
                .filter(method -> !before.contains(identity(method)))
                .toList();
    }

    static String identity(SavedMethod method) {
        return method.digest() + method.name();
    }

    static String identity(MethodCode method) {
        return method.digest() + SourceNames.stable(method.key().name());
    }

    /** Of several overloads or lambdas, the one that shares the most lines. */
    private Optional<SavedMethod> predecessor(MethodCode method) {
        String name = SourceNames.stable(method.key().name());
        return unmatched.stream()
                .filter(saved -> saved.name().equals(name))
                .min(Comparator.comparingInt(saved -> newLines(saved, method).size()));
    }

    /** Constructors, lambdas and pseudo-methods cannot disappear unless a caller changes too. */
    private static boolean mayBeInherited(SavedMethod saved) {
        return GeneratedMethods.isChosen(saved.name());
    }

    private static CodeChange changed(SavedMethod before, MethodCode now, MovedMethods moved) {
        List<String> newCalls = new ArrayList<>(now.calls());
        before.callTokens().forEach(newCalls::remove);
        newCalls.removeIf(moved::isCallOfOne);
        List<SourceLine> newLines = newLines(before, now);
        Stream<SourceLine> calling = newLines.stream()
                .filter(line -> line.calls().stream().anyMatch(newCalls::contains))
                .sorted(Comparator.comparing(
                        line -> line.calls().stream().filter(newCalls::contains).allMatch(LOOP_CALLS::contains)));
        int line = firstNumber(Stream.of(calling, newLines.stream(), afterDeletion(before, now), now.lines().stream())
                .flatMap(lines -> lines));
        Kind kind = switch (now.key().name()) {
            case MethodCode.LIBRARY -> Kind.LIBRARY;
            case MethodCode.DECLARATION, MethodCode.MEMBERS -> Kind.DECLARATION;
            default -> Kind.CHANGED;
        };
        return new CodeChange(kind, now.key(), now.sourceFile(), line, now.ofTests(), !newCalls.isEmpty());
    }

    /** The lines from the first place where a method differs; none unless it has lost lines. */
    static Stream<SourceLine> afterDeletion(SavedMethod before, MethodCode now) {
        List<String> old = before.lineTokens();
        int first = Arrays.mismatch(old.toArray(), now.lineTokens().toArray());
        return old.size() > now.lines().size() ? now.lines().stream().skip(first) : Stream.empty();
    }

    private static List<SourceLine> newLines(SavedMethod before, MethodCode now) {
        List<String> old = new ArrayList<>(before.lineTokens());
        List<SourceLine> added = new ArrayList<>();
        for (SourceLine line : now.lines()) {
            if (!old.remove(line.token())) {
                added.add(line);
            }
        }
        return added;
    }

    private static CodeChange added(MethodCode method, MovedMethods moved) {
        return new CodeChange(
                method.key().name().equals(MethodCode.LIBRARY) ? Kind.LIBRARY : Kind.ADDED,
                method.key(),
                method.sourceFile(),
                firstNumber(method.lines().stream().filter(line -> line.number() > 0)),
                method.ofTests(),
                !method.calls().isEmpty() && !moved.contains(method));
    }

    private static CodeChange removed(SavedMethod saved, MethodCode sibling) {
        MethodKey key = new MethodKey(sibling.key().className(), saved.name(), "");
        return new CodeChange(Kind.REMOVED, key, sibling.sourceFile(), 0, sibling.ofTests(), false);
    }

    private static int firstNumber(Stream<SourceLine> lines) {
        return lines.findFirst().map(SourceLine::number).orElse(0);
    }
}
