package dev.postage.report.code.changes;

import dev.postage.report.code.classes.ClassNames;
import dev.postage.report.code.classes.CompiledClass;
import dev.postage.report.code.classes.GeneratedMethods;
import dev.postage.report.code.classes.MethodCode;
import dev.postage.report.code.classes.ProjectDigester;
import dev.postage.report.runs.SourceNames;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Pairs the classes that are gone with the new classes that resemble them most. A wrong pair hides nothing, because the digests still
 * decide which of its methods have changed. Not thread-safe.
 */
final class RenamedClasses {
    private static final Pattern WORD_START = Pattern.compile("[.$]|(?<=\\w)(?=[A-Z])");

    /** How many users of a class are asked whether it was renamed. */
    private static final int WITNESSES = 5;

    private final SavedCode before;
    private final ProjectFiles now;
    private final Map<String, List<SavedMethod>> saved;
    private final Map<String, CompiledClass> classes;
    private final Set<CompiledClass> loaded;

    /** The classes that other classes name now, each with those others. */
    private final Map<String, Set<String>> users = new HashMap<>();

    /** The classes that unchanged methods name, which therefore had the same name before. */
    private final Set<String> usedBefore = new HashSet<>();

    private final Map<String, String> oldNames = new HashMap<>();

    private record Pair(String oldName, String newName, double likeness) {}

    private RenamedClasses(SavedCode before, ProjectFiles now) {
        this.before = before;
        this.now = now;
        this.saved = before.allClasses();
        this.classes = now.byName();
        this.loaded = new HashSet<>(now.loaded());
        classes.values().forEach(this::addUses);
    }

    /** Turns today's names into those of the baseline. */
    static ClassNames find(SavedCode before, ProjectFiles now) {
        RenamedClasses finder = new RenamedClasses(before, now);
        Predicate<String> topLevel = name -> CompiledClass.topLevel(name).equals(name);
        finder.pair(topLevel, SourceNames::withoutPackage, finder::sharesHalfItsMethods);
        finder.pair(topLevel, _ -> "", finder::sharesHalfItsMethods);
        finder.pair(
                name -> SourceNames.stable(name).equals(name) && !name.endsWith("$N"),
                _ -> "",
                finder::sharesHalfItsMethods);
        finder.pair(topLevel, _ -> "", finder::sharesRenamedMethods);
        finder.pairPackages();
        return new ClassNames(finder.oldNames);
    }

    /** The annotations of a package that is gone follow its classes, even if there are none and so no class file. */
    private void pairPackages() {
        Set<String> present = classes.keySet().stream()
                .map(RenamedClasses::packageInfo)
                .collect(Collectors.toCollection(HashSet::new));
        new TreeMap<>(oldNames).forEach((name, old) -> {
            if (!saved.containsKey(packageInfo(name))
                    && !oldNames.containsValue(packageInfo(old))
                    && present.add(packageInfo(old))) {
                oldNames.putIfAbsent(packageInfo(name), packageInfo(old));
            }
        });
    }

    private static String packageInfo(String className) {
        return className.substring(0, className.lastIndexOf('.') + 1) + ProjectDigester.PACKAGE_INFO;
    }

    private void addUses(CompiledClass type) {
        Set<String> known = saved.getOrDefault(type.name(), List.of()).stream()
                .map(CodeDiff::identity)
                .collect(Collectors.toSet());
        Consumer<String> use =
                name -> users.computeIfAbsent(name, _ -> new TreeSet<>()).add(type.name());
        type.parents().forEach(use);
        for (MethodCode method : type.methods()) {
            method.traits().classesUsed().stream()
                    .filter(name -> !name.equals(type.name()))
                    .forEach(use);
            if (known.contains(CodeDiff.identity(method))) {
                usedBefore.addAll(method.traits().classesUsed());
            }
        }
    }

    /** Pairs the eligible classes within each group, the most similar ones first. */
    private void pair(
            Predicate<String> eligible, UnaryOperator<String> group, BiPredicate<CompiledClass, String> resembles) {
        ClassNames soFar = new ClassNames(oldNames);
        Set<String> present = classes.keySet().stream().map(soFar::of).collect(Collectors.toCollection(HashSet::new));
        Map<String, List<String>> gone = saved.keySet().stream()
                .filter(name -> eligible.test(name) && !present.contains(name) && mayBeGone(name))
                .collect(Collectors.groupingBy(group));
        List<Pair> pairs = classes.keySet().stream()
                .filter(name -> eligible.test(name) && !saved.containsKey(soFar.of(name)) && !usedBefore.contains(name))
                .flatMap(name -> gone.getOrDefault(group.apply(name), List.of()).stream()
                        .filter(old -> mayReplace(classes.get(name), old) && resembles.test(classes.get(name), old))
                        .map(old -> new Pair(old, name, likeness(classes.get(name), old))))
                .sorted(Comparator.comparingDouble(Pair::likeness).reversed())
                .toList();
        for (Pair pair : pairs) {
            if (!oldNames.containsKey(pair.newName()) && present.add(pair.oldName())) {
                oldNames.put(pair.newName(), pair.oldName());
            }
        }
    }

    private boolean mayBeGone(String name) {
        return !users.containsKey(name)
                && saved.get(name).stream().anyMatch(method -> method.name().equals(MethodCode.DECLARATION));
    }

    /** The baseline lacks the tests that did not run and, without an inventory, the classes that reflection did not pick. */
    private boolean mayReplace(CompiledClass type, String old) {
        boolean wasTest = before.classes().containsKey(old)
                && saved.get(old).getFirst().exact().isEmpty();
        boolean moved = SourceNames.withoutPackage(old).equals(SourceNames.withoutPackage(type.name()));
        boolean plausible = type.ofTests() ? loaded.contains(type) : now.isComplete() || users.containsKey(type.name());
        return wasTest == type.ofTests() && (moved || plausible);
    }

    /** Tries the old name out, so that the callers of the class can show which of its methods were renamed with it. */
    private boolean sharesRenamedMethods(CompiledClass type, String old) {
        Map<String, String> names = new HashMap<>(oldNames);
        names.put(type.name(), old);
        List<CompiledClass> involved = Stream.concat(
                        Stream.of(type),
                        users.getOrDefault(type.name(), Set.of()).stream()
                                .filter(user -> saved.containsKey(oldNames.getOrDefault(user, user)))
                                .limit(WITNESSES)
                                .map(classes::get))
                .toList();
        if (involved.size() == 1) {
            return false;
        }
        List<CompiledClass> copies =
                involved.stream().map(new ClassNames(names)::in).toList();
        return sharesHalfItsMethods(new RenamedMethods(saved, copies).undoIn(copies.getFirst()), old);
    }

    private boolean sharesHalfItsMethods(CompiledClass type, String old) {
        List<SavedMethod> earlier = saved.get(old).stream()
                .filter(method -> GeneratedMethods.isChosen(method.name()))
                .toList();
        List<MethodCode> methods = type.methods().stream()
                .filter(method -> GeneratedMethods.isChosen(method.key().name()))
                .toList();
        long shared = earlier.stream()
                .filter(each -> methods.stream()
                        .anyMatch(method ->
                                each.hasNameOf(method) || each.digest().equals(method.digest())))
                .count();
        return shared == 0
                ? earlier.isEmpty() && methods.isEmpty()
                : 2 * shared >= Math.min(earlier.size(), methods.size());
    }

    /** The share of the names, digests and lines that both have, plus that of the words in their names. */
    private double likeness(CompiledClass type, String old) {
        Stream<String> earlier = saved.get(old).stream().flatMap(it -> traits(it.name(), it.digest(), it.lineTokens()));
        Stream<String> later = type.methods().stream()
                .flatMap(it -> traits(it.key().name(), it.digest(), type.ofTests() ? List.of() : it.lineTokens()));
        return overlap(earlier, later) + overlap(WORD_START.splitAsStream(old), WORD_START.splitAsStream(type.name()));
    }

    private static Stream<String> traits(String name, String digest, List<String> lines) {
        return Stream.concat(Stream.of(SourceNames.stable(name), digest), lines.stream());
    }

    private static double overlap(Stream<String> some, Stream<String> others) {
        Set<String> one = some.collect(Collectors.toSet());
        Set<String> other = others.collect(Collectors.toSet());
        return 2.0 * (double) one.stream().filter(other::contains).count() / (one.size() + other.size());
    }
}
