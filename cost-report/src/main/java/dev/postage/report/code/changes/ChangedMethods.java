package dev.postage.report.code.changes;

import dev.postage.report.code.classes.CompiledClass;
import dev.postage.report.code.classes.ForwardingMethods;
import dev.postage.report.code.classes.GeneratedMethods;
import dev.postage.report.code.classes.MethodCode;
import dev.postage.report.runs.MethodKey;
import dev.postage.report.runs.SourceNames;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Lists the methods of the project's main code that are new or edited since a baseline, whether or not anything loaded them. It leaves
 * out methods without a body, {@link GeneratedMethods}, those that have only moved to another class, and
 * {@link ForwardingMethods} that are new or only follow their class's fields.
 */
public final class ChangedMethods {
    private final Map<String, List<SavedMethod>> saved;
    private final Map<String, CompiledClass> classes;
    private final ForwardingMethods forwarding;

    /** The top-level classes of which the baseline can tell what has changed. */
    private final Set<String> comparable = new HashSet<>();

    /** The changes in the classes that both sides loaded, which know their lines. */
    private final Map<MethodKey, CodeChange> detailed = new HashMap<>();

    /** The identities of the methods that have left their class. */
    private final Set<String> departed = new HashSet<>();

    /** The identities of today's methods by the stable name of their class, which anonymous classes share. */
    private final Map<String, Set<String>> identities = new HashMap<>();

    private ChangedMethods(SavedCode before, ProjectCode now) {
        saved = before.allClasses();
        classes = now.files().byName();
        forwarding = new ForwardingMethods(classes);
        classes.forEach((name, type) -> identities
                .computeIfAbsent(SourceNames.stable(name), _ -> new HashSet<>())
                .addAll(type.methods().stream().map(CodeDiff::identity).toList()));
        saved.keySet().forEach(name -> comparable.add(CompiledClass.topLevel(name)));
        if (before.inventory().complete()) {
            now.files().built().forEach(type -> comparable.add(CompiledClass.topLevel(type.name())));
        }
        CodeDiff.between(before, now).forEach(change -> detailed.put(change.key(), change));
        findDeparted(now.files().isComplete());
    }

    /** The added and changed methods, sorted by class. The baseline must have followed any {@link Renames}. */
    public static List<CodeChange> between(SavedCode before, ProjectCode now) {
        return between(before, now, /* reified= */ false);
    }

    /** @param reified whether to list Kotlin's functions with reified types, which saved baselines ignore */
    static List<CodeChange> between(SavedCode before, ProjectCode now, boolean reified) {
        ChangedMethods finder = new ChangedMethods(before, now);
        return finder.classes.values().stream()
                .filter(type -> !type.ofTests() && finder.comparable.contains(CompiledClass.topLevel(type.name())))
                .flatMap(type -> finder.changesIn(type, reified))
                .toList();
    }

    private void findDeparted(boolean complete) {
        Set<String> present = classes.values().stream()
                .flatMap(type -> type.methods().stream())
                .map(method -> SourceNames.stable(
                        method.key().className() + "." + method.key().name()))
                .collect(Collectors.toSet());
        saved.forEach((name, methods) -> methods.stream()
                .filter(_ -> complete || classes.containsKey(CompiledClass.topLevel(name)))
                .filter(method -> !present.contains(name + "." + method.name()))
                .forEach(method -> departed.add(CodeDiff.identity(method))));
    }

    private Stream<CodeChange> changesIn(CompiledClass type, boolean reified) {
        List<SavedMethod> before = saved.getOrDefault(SourceNames.stable(type.name()), List.of());
        Set<String> known = before.stream().map(CodeDiff::identity).collect(Collectors.toSet());
        Set<String> names = before.stream().map(SavedMethod::name).collect(Collectors.toSet());
        Set<String> present = identities.get(SourceNames.stable(type.name()));
        // an overload is new if the others of its name are still there
        List<SavedMethod> replaced = before.stream()
                .filter(each -> !present.contains(CodeDiff.identity(each)))
                .toList();
        boolean otherFields = type.methods().stream()
                .anyMatch(
                        it -> it.key().name().equals(MethodCode.DECLARATION) && !known.contains(CodeDiff.identity(it)));
        List<CodeChange> changes = type.methods().stream()
                .filter(method -> !method.lines().isEmpty())
                .filter(method -> detailed.containsKey(method.key()) || !known.contains(CodeDiff.identity(method)))
                .filter(method -> existed(method, names) || !departed.contains(CodeDiff.identity(method)))
                .filter(method -> isEditedByHand(method, before, otherFields) || !forwarding.includes(method.key()))
                .map(method -> detailed.getOrDefault(method.key(), change(method, replaced)))
                .toList();
        Set<MethodKey> generated = changes.isEmpty() ? Set.of() : GeneratedMethods.in(type, reified);
        return changes.stream().filter(change -> !generated.contains(change.key()));
    }

    /** A generator rewrites a method only if the fields change, and never turns a calculation into an accessor. */
    private static boolean isEditedByHand(MethodCode method, List<SavedMethod> before, boolean otherFields) {
        List<SavedMethod> versions =
                before.stream().filter(old -> old.hasNameOf(method)).toList();
        boolean simplified = method.calls().isEmpty()
                && versions.stream()
                        .noneMatch(old -> old.tokens().calls().isEmpty()
                                && old.lineTokens().size() <= method.lines().size());
        return !versions.isEmpty() && (!otherFields || simplified);
    }

    private static boolean existed(MethodCode method, Set<String> before) {
        return before.contains(SourceNames.stable(method.key().name()));
    }

    private static CodeChange change(MethodCode method, List<SavedMethod> replaced) {
        List<SavedMethod> versions =
                replaced.stream().filter(old -> old.hasNameOf(method)).toList();
        CodeChange.Kind kind = versions.isEmpty() ? CodeChange.Kind.ADDED : CodeChange.Kind.CHANGED;
        MethodCode.SourceLine line = method.lines().getFirst();
        if (versions.size() == 1) {
            line = CodeDiff.afterDeletion(versions.getFirst(), method)
                    .findFirst()
                    .orElse(line);
        }
        return new CodeChange(kind, method.key(), method.sourceFile(), line.number(), false, false);
    }
}
