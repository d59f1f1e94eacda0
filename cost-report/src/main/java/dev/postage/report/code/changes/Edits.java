package dev.postage.report.code.changes;

import dev.postage.agent.library.LambdaOwners;
import dev.postage.report.code.classes.CompiledClass;
import dev.postage.report.code.classes.GeneratedMethods;
import dev.postage.report.code.classes.MethodCode;
import dev.postage.report.code.classes.MethodDigester;
import dev.postage.report.code.classes.MethodLengths;
import dev.postage.report.code.classes.ValueFlow;
import dev.postage.report.runs.MethodKey;
import dev.postage.report.runs.SourceNames;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.MethodNode;

/** The {@link ChangedMethods} between two builds, as their authors see them: with their lambdas and changed lines. */
public final class Edits {
    private static final String STATIC_INITIALISER = "<clinit>";

    private final Renames renames;
    private final Map<String, List<SavedMethod>> saved;
    private final Map<String, CompiledClass> classes;
    private final List<CodeChange> changes;
    private final Map<MethodKey, EditedMethod> methods = new LinkedHashMap<>();

    /** The classes in which each of those was edited. Anonymous classes share their keys. */
    private final Map<MethodKey, Set<String>> editedIn = new HashMap<>();

    /** The stable names of the methods that were too long to compile, as they are today. */
    private final Set<String> uncompiledBefore = new HashSet<>();

    private final Set<MethodKey> newlyUncompiled = new HashSet<>();

    /** @param uncompiled the earlier methods that were too long to compile */
    public Edits(SavedCode before, ProjectCode now, Set<MethodKey> uncompiled) {
        renames = new Renames(before, now);
        uncompiled.forEach(method -> uncompiledBefore.add(renames.of(method).qualifiedName()));
        SavedCode renamed = renames.code();
        saved = renamed.allClasses();
        classes = now.files().byName();
        changes = ChangedMethods.between(renamed, now, /* reified= */ true);
        changes.stream()
                .filter(change -> !change.key().className().contains("jmh_generated."))
                .collect(Collectors.groupingBy(change -> change.key().className(), TreeMap::new, Collectors.toList()))
                .forEach((name, inClass) -> add(classes.get(name), inClass));
    }

    /** The changes as the class files have them, where a lambda is a method. */
    public List<CodeChange> changes() {
        return changes;
    }

    /** The edited methods by their keys, sorted by class. */
    public Map<MethodKey, EditedMethod> methods() {
        return Collections.unmodifiableMap(methods);
    }

    /**
     * Whether one of the {@link #methods} was edited in this class, and not just in another anonymous class beside it.
     */
    public boolean isEditedIn(MethodKey method, String className) {
        return editedIn.getOrDefault(method, Set.of()).contains(className);
    }

    /** Whether one of the {@link #methods}, or a lambda of it, has become too long for the JIT to compile. */
    public boolean isNewlyUncompiled(MethodKey method) {
        return newlyUncompiled.contains(method);
    }

    /** Maps the stable keys of the earlier side's methods to the edited methods that they have become. */
    public Map<MethodKey, MethodKey> successors(Collection<MethodKey> earlier) {
        Map<String, List<MethodKey>> byName = earlier.stream()
                .collect(Collectors.groupingBy(old -> renames.of(old).qualifiedName()));
        Map<MethodKey, MethodKey> successors = new HashMap<>();
        methods.forEach((key, method) -> predecessor(method, byName.getOrDefault(key.qualifiedName(), List.of()))
                .ifPresent(old -> successors.putIfAbsent(old, key)));
        earlier.stream()
                .filter(old -> !successors.containsKey(old))
                .sorted()
                .forEach(old -> replacement(renames.of(old))
                        .filter(key -> !successors.containsValue(key))
                        .ifPresent(key -> successors.put(old, key)));
        return successors;
    }

    /** Today's key for each stable key of the earlier side, whether or not the method was edited. */
    public Map<MethodKey, MethodKey> currentKeys(Collection<MethodKey> earlier) {
        Map<MethodKey, MethodKey> keys = successors(earlier);
        earlier.forEach(old -> keys.computeIfAbsent(old, renames::of));
        return keys;
    }

    /**
     * What a method whose name is gone has become, if it was edited too: the only new method with its descriptor and
     * its name, or else with its descriptor and its class.
     */
    public Optional<MethodKey> replacement(MethodKey old) {
        boolean gone = GeneratedMethods.isChosen(old.name())
                && !SourceNames.isAnonymous(old.className())
                && had(old)
                && declaredIn(old.className()).noneMatch(each -> each.name().equals(old.name()));
        if (!gone) {
            return Optional.empty();
        }
        List<MethodKey> added = methods.values().stream()
                .filter(method -> method.change().kind() == CodeChange.Kind.ADDED)
                .map(EditedMethod::key)
                .filter(key -> GeneratedMethods.isChosen(key.name())
                        && key.descriptor().equals(old.descriptor()))
                .toList();
        return onlyOne(added, key -> key.name().equals(old.name()))
                .or(() -> onlyOne(added, key -> key.className().equals(old.className())));
    }

    private static Optional<MethodKey> onlyOne(List<MethodKey> keys, Predicate<MethodKey> wanted) {
        List<MethodKey> found = keys.stream().filter(wanted).toList();
        return found.size() == 1 ? Optional.of(found.getFirst()) : Optional.empty();
    }

    /** The methods that one of today's classes declares. */
    public Stream<MethodKey> declaredIn(String className) {
        return Stream.ofNullable(classes.get(className))
                .flatMap(type -> type.methods().stream())
                .map(MethodCode::key);
    }

    /** Whether the earlier side had a method of this name in a class, which goes by today's name. */
    public boolean had(MethodKey method) {
        return saved.getOrDefault(method.className(), List.of()).stream()
                .anyMatch(each -> each.name().equals(method.name()));
    }

    /** Whether the class of an edited method already allocated this type, and on at least as many lines as now. */
    public boolean alreadyAllocated(EditedMethod method, String type) {
        String token = MethodDigester.tokenOfAllocation(type);
        String owner = method.change().key().className();
        return !newCallsIn(owner).contains(token)
                && classes.get(owner).methods().stream()
                        .anyMatch(each -> each.calls().contains(token));
    }

    /** Its changed lines with a call or an allocation of which its class now has more than before. */
    public Set<Integer> linesWithNewCall(EditedMethod method) {
        String owner = method.change().key().className();
        List<String> added = newCallsIn(owner);
        return classes.get(owner).methods().stream()
                .flatMap(each -> each.lines().stream())
                .filter(line ->
                        method.changedLines().contains(line.number()) && !Collections.disjoint(line.calls(), added))
                .map(MethodCode.SourceLine::number)
                .collect(Collectors.toSet());
    }

    private List<String> newCallsIn(String className) {
        List<String> calls = classes.get(className).methods().stream()
                .flatMap(each -> each.calls().stream())
                .collect(Collectors.toCollection(ArrayList::new));
        saved.getOrDefault(SourceNames.stable(className), List.of())
                .forEach(old -> old.callTokens().forEach(calls::remove));
        return calls;
    }

    public Renames renames() {
        return renames;
    }

    /**
     * The method that an edited one replaces: the same overload, or else the only one that is gone, as after a change
     * of parameters.
     */
    private Optional<MethodKey> predecessor(EditedMethod method, List<MethodKey> namesakes) {
        List<MethodKey> present = declaredIn(method.change().key().className())
                .map(SourceNames::stable)
                .toList();
        return namesakes.stream()
                .filter(old -> renames.of(old).equals(method.key()))
                .findFirst()
                .or(() -> onlyOne(namesakes, old -> !present.contains(renames.of(old))));
    }

    private void add(CompiledClass type, List<CodeChange> inClass) {
        LambdaOwners owners = new LambdaOwners(type.bytes());
        Function<MethodKey, String> ownerOf = key -> owners.of(key.name(), key.descriptor());
        Map<MethodKey, NavigableSet<Integer>> newLines = newLines(type);
        Map<String, List<MethodNode>> nodes =
                type.parse().methods.stream().collect(Collectors.groupingBy(node -> owners.of(node.name, node.desc)));
        Map<String, List<MethodCode>> parts =
                type.methods().stream().collect(Collectors.groupingBy(each -> ownerOf.apply(each.key())));
        Set<MethodKey> uncompiled =
                MethodLengths.above(MethodLengths.LONGEST_COMPILED, type.file()).keySet();
        for (CodeChange change : inClass) {
            if (change.key().name().equals(STATIC_INITIALISER)) {
                // it is compared as startup, so only its lambdas have costs of their own
                continue;
            }
            String owner = ownerOf.apply(change.key());
            String[] names = owner.split("\\.", 2);
            MethodKey key = new MethodKey(type.name(), names[0], names[1]);
            NavigableSet<Integer> lines = new TreeSet<>();
            NavigableSet<Integer> changed = new TreeSet<>();
            for (MethodCode part : parts.get(owner)) {
                part.lines().stream()
                        .map(MethodCode.SourceLine::number)
                        .filter(line -> line > 0)
                        .forEach(lines::add);
                if (!part.key().name().equals(STATIC_INITIALISER)) {
                    changed.addAll(newLines.getOrDefault(part.key(), Collections.emptyNavigableSet()));
                }
            }
            CodeChange.Kind kind = inClass.stream()
                    .filter(each -> each.key().equals(key))
                    .map(CodeChange::kind)
                    .findFirst()
                    .orElse(CodeChange.Kind.CHANGED);
            CodeChange whole = new CodeChange(
                    kind, key, change.sourceFile(), changed.isEmpty() ? change.line() : changed.first(), false, false);
            boolean onlyInserts = inClass.stream()
                    .filter(each -> ownerOf.apply(each.key()).equals(owner))
                    .allMatch(each -> onlyInserts(type, each, changed));
            MethodKey stable = SourceNames.stable(key);
            if (uncompiled.contains(change.key())
                    && !uncompiledBefore.contains(
                            SourceNames.stable(change.key()).qualifiedName())) {
                newlyUncompiled.add(stable);
            }
            editedIn.computeIfAbsent(stable, _ -> new HashSet<>()).add(type.name());
            List<MethodNode> code = nodes.getOrDefault(owner, List.of());
            Set<String> kept = new HashSet<>();
            code.forEach(node -> kept.addAll(KeptObjects.calleesIn(node)));
            methods.putIfAbsent(stable, new EditedMethod(whole, lines, changed, kept, code, onlyInserts));
        }
    }

    private boolean onlyInserts(CompiledClass type, CodeChange change, Set<Integer> newLines) {
        int index = type.methods().stream().map(MethodCode::key).toList().indexOf(change.key());
        MethodCode method = type.methods().get(index);
        List<String> rest = method.lines().stream()
                .filter(line -> !newLines.contains(line.number()))
                .map(MethodCode.SourceLine::token)
                .toList();
        return !newLines.isEmpty()
                && saved.getOrDefault(type.name(), List.of()).stream()
                        .anyMatch(
                                old -> old.hasNameOf(method) && old.lineTokens().equals(rest))
                && !assigns(type.parse().methods.get(index), newLines);
    }

    private static boolean assigns(MethodNode method, Set<Integer> lines) {
        return Stream.of(method.instructions.toArray())
                .filter(each -> (each.getOpcode() >= Opcodes.ISTORE && each.getOpcode() <= Opcodes.SASTORE)
                        || Set.of(Opcodes.IINC, Opcodes.PUTFIELD, Opcodes.PUTSTATIC)
                                .contains(each.getOpcode()))
                .anyMatch(each -> lines.contains(ValueFlow.siteOf(each).line()));
    }

    /** A line that has only moved to another method of the class is not new. */
    private Map<MethodKey, NavigableSet<Integer>> newLines(CompiledClass type) {
        List<SavedMethod> before = saved.getOrDefault(SourceNames.stable(type.name()), List.of());
        Set<String> known = before.stream().map(CodeDiff::identity).collect(Collectors.toSet());
        Set<String> present = type.methods().stream().map(CodeDiff::identity).collect(Collectors.toSet());
        List<String> old = before.stream()
                .filter(each -> !present.contains(CodeDiff.identity(each)))
                .flatMap(each -> each.lineTokens().stream())
                .collect(Collectors.toCollection(ArrayList::new));
        Map<MethodKey, NavigableSet<Integer>> lines = new HashMap<>();
        for (MethodCode method : type.methods()) {
            for (MethodCode.SourceLine line : method.lines()) {
                if (!known.contains(CodeDiff.identity(method)) && !old.remove(line.token()) && line.number() > 0) {
                    lines.computeIfAbsent(method.key(), _ -> new TreeSet<>()).add(line.number());
                }
            }
        }
        return lines;
    }
}
