package dev.postage.report.code.changes;

import dev.postage.agent.library.InlinedLines;
import dev.postage.report.code.classes.ClassIndex;
import dev.postage.report.code.classes.CompiledClass;
import dev.postage.report.code.classes.GeneratedMethods;
import dev.postage.report.code.classes.MethodCode;
import dev.postage.report.code.classes.MethodDigester;
import dev.postage.report.runs.MethodKey;
import dev.postage.report.runs.SourceNames;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;

/**
 * Finds the methods that have another name than in a baseline. A method counts as renamed if giving it the name of one that is gone makes
 * it, or one of its callers, the same as before. All classes have their old names here. Not thread-safe.
 */
final class RenamedMethods {
    /** How javac and Kotlin derive the names of lambdas and other helpers from a method's name. */
    private static final Pattern DERIVED =
            Pattern.compile("(lambda\\$)?+([^$]*?)((?:\\$|_aroundBody).*|\\z)", Pattern.DOTALL);

    private final Map<String, List<SavedMethod>> saved;
    private final ClassIndex classes;
    private final Map<Member, String> oldNames = new HashMap<>();

    /** The methods that differ from the baseline's, by their own name and by each name that they call. */
    private final Map<String, Set<Body>> mentions = new HashMap<>();

    private record Member(String className, String name) {}

    private record Body(String className, MethodNode method) {}

    RenamedMethods(Map<String, List<SavedMethod>> saved, Collection<CompiledClass> now) {
        this.saved = saved;
        this.classes = ClassIndex.of(now.stream().map(CompiledClass::file));
        List<CompiledClass> edited = now.stream()
                .filter(type -> !savedIn(type.name()).isEmpty()
                        && !type.methods().stream().allMatch(this::isSaved))
                .toList();
        edited.forEach(this::addMentions);
        // a renamed method that calls another one is only recognised after it
        for (int found = -1; found < oldNames.size(); ) {
            found = oldNames.size();
            edited.forEach(type -> pair(type, this::bestSupported));
            if (found == oldNames.size()) {
                edited.forEach(type -> pair(type, this::calledByRenamed));
            }
        }
    }

    boolean isEmpty() {
        return oldNames.isEmpty();
    }

    private void addMentions(CompiledClass type) {
        List<MethodNode> methods = type.parse().methods;
        IntStream.range(0, methods.size())
                .filter(index -> !isSaved(type.methods().get(index)))
                .mapToObj(methods::get)
                .forEach(method -> rename(type.name(), method, member -> {
                    mentions.computeIfAbsent(base(member.name()), _ -> new HashSet<>())
                            .add(new Body(type.name(), method));
                    return member.name();
                }));
    }

    private void pair(CompiledClass type, BiFunction<Member, Set<String>, Optional<String>> choice) {
        List<String> before =
                savedIn(type.name()).stream().map(SavedMethod::name).toList();
        List<Member> now = type.methods().stream()
                .map(method -> new Member(type.name(), method.key().name()))
                .distinct()
                .toList();
        Set<String> gone =
                before.stream().filter(GeneratedMethods::isChosen).collect(Collectors.toCollection(TreeSet::new));
        now.forEach(member -> gone.remove(oldName(member)));
        for (Member member : now) {
            if (GeneratedMethods.isChosen(member.name()) && !before.contains(oldName(member))) {
                Optional<String> best = choice.apply(member, gone);
                best.ifPresent(old -> oldNames.put(member, old));
                best.ifPresent(gone::remove);
            }
        }
    }

    private Optional<String> bestSupported(Member member, Set<String> gone) {
        return gone.stream()
                .filter(old -> evidence(member, old) > 0)
                .max(Comparator.comparingLong(old -> evidence(member, old)));
    }

    /** The only old name that gives a caller a body of the baseline, whatever that caller's own name was. */
    private Optional<String> calledByRenamed(Member member, Set<String> gone) {
        List<String> fitting = gone.stream()
                .filter(old -> mentions.getOrDefault(member.name(), Set.of()).stream()
                        .anyMatch(body -> hasSavedBody(digest(body, assuming(member, old)))
                                && !hasSavedBody(digest(body, this::oldName))))
                .toList();
        return fitting.stream().findFirst().filter(_ -> fitting.size() == 1);
    }

    private Function<Member, String> assuming(Member member, String old) {
        return used -> oldName(used, each -> each.equals(member) ? old : oldNames.get(each));
    }

    /** How many callers the old name makes the same as before, plus one if it does so for the method with all its lambdas. */
    private long evidence(Member member, String old) {
        Predicate<Body> restored = body -> isSaved(digest(body, assuming(member, old)));
        Map<Boolean, List<Body>> own = mentions.getOrDefault(member.name(), Set.of()).stream()
                .collect(Collectors.partitioningBy(
                        body -> member.equals(new Member(body.className(), base(body.method().name)))));
        return own.get(false).stream()
                        .filter(body -> restored.test(body) && !isSaved(digest(body, this::oldName)))
                        .count()
                + (own.get(true).stream().allMatch(restored) ? 1 : 0);
    }

    private static MethodCode digest(Body body, Function<Member, String> names) {
        MethodNode copy = new MethodNode(body.method().access, body.method().name, body.method().desc, null, null);
        body.method().accept(copy);
        rename(body.className(), copy, names);
        MethodDigester digester =
                new MethodDigester(new MethodKey(body.className(), copy.name, copy.desc), copy.access);
        copy.accept(digester);
        return digester.result(new InlinedLines("", "", ""), false);
    }

    private boolean hasSavedBody(MethodCode method) {
        return savedIn(method.key().className()).stream()
                .anyMatch(each -> each.digest().equals(method.digest()));
    }

    private boolean isSaved(MethodCode method) {
        return savedIn(method.key().className()).stream()
                .anyMatch(each -> each.digest().equals(method.digest()) && each.hasNameOf(method));
    }

    private List<SavedMethod> savedIn(String className) {
        return saved.getOrDefault(SourceNames.stable(className), List.of());
    }

    /** The class with the old names of its own methods and of those that it calls. */
    CompiledClass undoIn(CompiledClass type) {
        if (isEmpty()) {
            return type;
        }
        ClassNode node = type.parse();
        node.methods.forEach(method -> rename(type.name(), method, this::oldName));
        if (node.outerMethod != null) {
            node.outerMethod = oldName(member(node.outerClass, node.outerMethod));
        }
        return type.replacedBy(node);
    }

    /** Today's name of a method that a class declared or inherited. */
    String newName(String className, String old) {
        return oldNames.entrySet().stream()
                .filter(rename -> rename.getValue().equals(old)
                        && lineage(className).anyMatch(rename.getKey().className()::equals))
                .map(rename -> rename.getKey().name())
                .findFirst()
                .orElse(old);
    }

    private String oldName(Member member) {
        return oldName(member, oldNames::get);
    }

    /** @param renames returns null for a method that has kept its name */
    private String oldName(Member member, Function<Member, String> renames) {
        String base = base(member.name());
        return lineage(member.className())
                .flatMap(owner -> Stream.ofNullable(renames.apply(new Member(owner, base))))
                .findFirst()
                .map(old -> DERIVED.matcher(member.name()).replaceFirst("$1" + Matcher.quoteReplacement(old) + "$3"))
                .orElse(member.name());
    }

    /** A class and all its supertypes. */
    private Stream<String> lineage(String className) {
        return classes.ancestorsOf(className.replace('.', '/')).stream().map(name -> name.replace('/', '.'));
    }

    private static String base(String name) {
        return DERIVED.matcher(name).replaceFirst("$2");
    }

    private static void rename(String className, MethodNode method, Function<Member, String> names) {
        method.name = names.apply(new Member(className, method.name));
        for (AbstractInsnNode instruction : method.instructions) {
            if (instruction instanceof MethodInsnNode call) {
                call.name = names.apply(member(call.owner, call.name));
            } else if (instruction instanceof InvokeDynamicInsnNode lambda) {
                lambda.name =
                        names.apply(new Member(Type.getReturnType(lambda.desc).getClassName(), lambda.name));
                lambda.bsmArgs = Stream.of(lambda.bsmArgs)
                        .map(each -> each instanceof Handle handle ? renamed(handle, names) : each)
                        .toArray();
            }
        }
    }

    private static Handle renamed(Handle handle, Function<Member, String> names) {
        String name = names.apply(member(handle.getOwner(), handle.getName()));
        return new Handle(handle.getTag(), handle.getOwner(), name, handle.getDesc(), handle.isInterface());
    }

    private static Member member(String internalName, String name) {
        return new Member(internalName.replace('/', '.'), name);
    }
}
