package dev.postage.report.code.changes;

import dev.postage.report.code.classes.ClassNames;
import dev.postage.report.code.classes.CompiledClass;
import dev.postage.report.code.classes.MethodCode;
import dev.postage.report.code.classes.ProjectDigester;
import dev.postage.report.runs.MethodKey;
import dev.postage.report.runs.SourceNames;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Translates a baseline to today's names of classes and methods, so that nothing else needs to know about renames. Digests include names and
 * cannot be translated. Instead, today's code is digested again with the old names, which shows what has changed in nothing else.
 */
public final class Renames {
    private static final Pattern AFTER_METHOD = Pattern.compile("\\(| -- |$");

    private final SavedCode before;
    private final ClassNames newNames;
    private final RenamedMethods methods;

    /** Each of today's classes, and its copy with the old names of classes. */
    private final Map<CompiledClass, CompiledClass> copies = new LinkedHashMap<>();

    /** One of today's methods, with the old names and with the new ones. */
    private record Twins(MethodCode old, MethodCode now) {}

    /** Finds what has been renamed or moved since a baseline. */
    public Renames(SavedCode before, ProjectCode now) {
        ClassNames oldNames = RenamedClasses.find(before, now.files());
        now.files().byName().values().forEach(type -> copies.put(type, oldNames.in(type)));
        this.before = before;
        this.newNames = oldNames.reversed();
        this.methods = new RenamedMethods(before.allClasses(), copies.values());
    }

    /** Whether everything has kept its name. */
    public boolean isEmpty() {
        return newNames.replacements().isEmpty() && methods.isEmpty();
    }

    /** Translates a text that starts with {@code package.Class.method} and may have a descriptor. Any other text stays as it is. */
    public String ofRow(String row) {
        for (int dot = row.indexOf('.'); dot >= 0; dot = row.indexOf('.', dot + 1)) {
            String className = row.substring(0, dot);
            if (before.classes().containsKey(SourceNames.stable(className))) {
                String method = AFTER_METHOD.split(row.substring(dot + 1), 2)[0];
                return newNames.of(className) + "." + methods.newName(className, method)
                        + newNames.inDescriptor(row.substring(dot + 1 + method.length()));
            }
        }
        return row;
    }

    /** Replaces the baseline's names of classes with today's. */
    public ClassNames newNames() {
        return newNames;
    }

    /** Today's name of one of the baseline's methods. */
    public MethodKey of(MethodKey old) {
        return isEmpty()
                ? old
                : new MethodKey(
                        newNames.of(old.className()),
                        methods.newName(old.className(), old.name()),
                        newNames.inDescriptor(old.descriptor()));
    }

    /** The baseline's digests, as if it had been saved with today's names. */
    public SavedCode code() {
        if (isEmpty()) {
            return before;
        }
        List<MethodCode> old =
                digest(copies.values().stream().map(methods::undoIn).toList());
        List<MethodCode> now = digest(copies.keySet());
        Map<String, List<Twins>> twins = IntStream.range(0, now.size())
                .mapToObj(index -> new Twins(old.get(index), now.get(index)))
                .collect(Collectors.groupingBy(
                        each -> SourceNames.stable(each.old().key().className())));
        return new SavedCode(
                translated(before.classes(), twins),
                new Inventory(
                        translated(before.inventory().unloaded(), twins),
                        before.inventory().complete(),
                        before.inventory().resources()));
    }

    /** The methods in the order of their files, with their exact digests. */
    private static List<MethodCode> digest(Collection<CompiledClass> classes) {
        ProjectDigester digester = new ProjectDigester();
        classes.forEach(type -> digester.add(type.bytes(), type.ofTests()));
        Map<MethodKey, MethodCode> exact = new HashMap<>();
        digester.methods().forEach(method -> exact.put(method.key(), method));
        return classes.stream()
                .flatMap(type -> type.methods().stream())
                .map(method -> exact.get(method.key()))
                .toList();
    }

    private SortedMap<String, List<SavedMethod>> translated(
            Map<String, List<SavedMethod>> classes, Map<String, List<Twins>> twins) {
        SortedMap<String, List<SavedMethod>> all = new TreeMap<>();
        classes.forEach((name, saved) -> all.put(
                newNames.of(name),
                saved.stream()
                        .map(method -> translated(method, twins.getOrDefault(name, List.of())))
                        .sorted(SavedMethod.ORDER)
                        .toList()));
        return all;
    }

    private static SavedMethod translated(SavedMethod saved, List<Twins> ofClass) {
        List<Twins> namesakes =
                ofClass.stream().filter(each -> saved.hasNameOf(each.old())).toList();
        List<MethodCode> overloads = namesakes.stream().map(Twins::now).toList();
        List<Twins> same = namesakes.stream()
                .filter(each -> each.old().digest().equals(saved.digest()))
                .toList();
        List<Twins> closest = same.isEmpty() ? namesakes : same;
        String name =
                overloads.isEmpty() ? saved.name() : overloads.getFirst().key().name();
        String exact = String.join("", tokens(List.of(saved.exact()), same, Renames::exact));
        List<String> lines = tokens(saved.lineTokens(), closest, MethodCode::lineTokens);
        List<String> calls = tokens(saved.callTokens(), closest, Renames::callsInOrder);
        SavedMethod.Tokens tokens = new SavedMethod.Tokens(
                String.join("", lines), calls.stream().sorted().collect(Collectors.joining()));
        if (same.isEmpty()) {
            return new SavedMethod(name, saved.overload(), saved.digest(), exact, tokens, saved.cost());
        }
        MethodCode unchanged = same.getFirst().now();
        String overload = SavedCode.overload(unchanged.key(), overloads);
        return new SavedMethod(name, overload, unchanged.digest(), exact, tokens, saved.cost());
    }

    /** Replaces each token that today's code has under the old names with the one in the same place under the new names. */
    private static List<String> tokens(
            List<String> saved, List<Twins> twins, Function<MethodCode, List<String>> tokens) {
        Map<String, String> replacements = new HashMap<>();
        for (Twins each : twins) {
            List<String> old = tokens.apply(each.old());
            List<String> now = tokens.apply(each.now());
            if (old.equals(saved)) {
                return now;
            }
            IntStream.range(0, Math.min(old.size(), now.size()))
                    .forEach(index -> replacements.put(old.get(index), now.get(index)));
        }
        return saved.stream()
                .map(token -> replacements.getOrDefault(token, token))
                .toList();
    }

    private static List<String> exact(MethodCode method) {
        return method.exact().map(MethodCode.Exact::digest).stream().toList();
    }

    private static List<String> callsInOrder(MethodCode method) {
        return method.lines().stream().flatMap(line -> line.calls().stream()).toList();
    }
}
