package dev.postage.report.check.junit;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Finds the project's classes that a test may load. It reads class files instead of watching the test, because in a shared JVM
 * an earlier test may already have loaded and initialised them.
 */
final class ReachableClasses {
    private final SortedMap<String, List<ProjectClass>> classes;
    private final SortedSet<String> reached = new TreeSet<>();
    private final Deque<ProjectClass> pending = new ArrayDeque<>();

    private ReachableClasses(SortedMap<String, List<ProjectClass>> classes) {
        this.classes = classes;
    }

    /** Sorted by name. All classes if the test's own is not among them. */
    static List<ProjectClass> from(String testClass, ClassPathContent content) {
        ReachableClasses search = new ReachableClasses(content.classes);
        search.add(testClass);
        content.inResources.words.forEach(search::addNamed);
        List<ProjectClass> all =
                content.classes.values().stream().flatMap(List::stream).toList();
        search.complete(all);
        List<ProjectClass> found = all.stream()
                .filter(type -> search.reached.contains(type.name()))
                .toList();
        return !content.classes.containsKey(testClass) || found.stream().anyMatch(ProjectClass::loadsClassesByName)
                ? all
                : found;
    }

    private void complete(List<ProjectClass> all) {
        while (!pending.isEmpty()) {
            while (!pending.isEmpty()) {
                pending.remove().mentions().words.forEach(this::addNamed);
            }
            all.stream()
                    .filter(type -> type.isDiscoverable() || mayBePluggedIn(type))
                    .map(ProjectClass::name)
                    .forEach(this::addUnlessTest);
        }
    }

    /**
     * Whether a library may discover and use a class. Libraries look for implementations of their own types, and for
     * generated ones of the project's.
     */
    private boolean mayBePluggedIn(ProjectClass type) {
        return type.supertypes().stream()
                .anyMatch(name -> classes.containsKey(name) ? reached.contains(name) : !name.startsWith("java."));
    }

    /** Adds the classes that a word refers to. A word can name a class, one of its members, or a package to scan. */
    private void addNamed(String word) {
        for (int end = word.length(); end > 0; end = word.lastIndexOf('.', end - 1)) {
            add(word.substring(0, end));
        }
        if (word.contains(".")) {
            String prefix = word.endsWith(".") ? word : word + ".";
            classes.subMap(prefix, prefix + Character.MAX_VALUE).keySet().forEach(this::addUnlessTest);
        }
    }

    private void addUnlessTest(String name) {
        String topLevel = name.contains("$") ? name.substring(0, name.indexOf('$')) : name;
        if (classes.getOrDefault(topLevel, List.of()).stream().noneMatch(ProjectClass::isTest)) {
            add(name);
        }
    }

    private void add(String name) {
        if (classes.containsKey(name) && reached.add(name)) {
            pending.addAll(classes.get(name));
        }
    }
}
