package dev.postage.report.cost.code;

import dev.postage.agent.library.InlinedLines;
import dev.postage.agent.library.LambdaOwners;
import dev.postage.report.cost.lines.LineCost;
import dev.postage.report.runs.Counts;
import dev.postage.report.runs.MethodKey;
import dev.postage.report.runs.SourceNames;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.LineNumberNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;

/** Looks up the methods and types of a commit's main code, which it parses on demand. Not thread-safe. */
public final class MainCode {
    private static final String JPA =
            "(jakarta|javax)/persistence/\\w*(EntityManager|Query)|org/hibernate/(\\w*Session|query/\\w*Query)";
    private static final String JPA_READS = "find|get|get\\w*Result(List|Stream|OrNull)?|list|uniqueResult\\w*";
    private static final String WRITES = "(save|persist|merge|remove|delete|update|insert|upsert|put|post|patch|flush"
            + "|execute(Large)?Update)([A-Z_].*)?";
    private static final String ASSOCIATION = ".*/persistence/((One|Many)To(One|Many)|ElementCollection);";

    /** By internal name. */
    private final Map<String, CompiledClass> classes = new TreeMap<>();

    private final Map<String, List<Method>> methods = new HashMap<>();
    private final Map<String, ClassNode> nodes = new HashMap<>();
    private final Map<String, Set<String>> ancestors = new HashMap<>();
    private final Map<String, List<String>> subtypes = new HashMap<>();
    private final Map<MethodNode, Loops> loops = new HashMap<>();
    private final Map<AbstractInsnNode, Boolean> constants = new HashMap<>();

    /** @param owner the name of the method in whose source it stands: its own, unless it is a lambda */
    record Method(ClassNode type, MethodNode node, String owner) {
        /** The same for a method, its overloads and their lambdas, at every commit. */
        String family() {
            return SourceNames.stable(type.name) + "#" + owner;
        }

        /** Its stable key. */
        MethodKey key() {
            return SourceNames.stable(new MethodKey(type.name.replace('/', '.'), node.name, node.desc));
        }

        boolean isLocalFunction() {
            return node.name.contains("$") && (node.access & Opcodes.ACC_PRIVATE) != 0;
        }

        boolean isAbstract() {
            return (node.access & Opcodes.ACC_ABSTRACT) != 0;
        }

        /** Its lowest line with code that is not above this one. */
        OptionalInt firstLineFrom(int line) {
            return Stream.of(node.instructions.toArray())
                    .filter(LineNumberNode.class::isInstance)
                    .mapToInt(start -> ((LineNumberNode) start).line)
                    .filter(number -> number >= line)
                    .min();
        }

        /** What it calls, or makes a function of. */
        Stream<Target> targets() {
            return Stream.of(node.instructions.toArray()).flatMap(each -> Target.of(each).stream());
        }

        /** Where it creates a lambda or method reference with the name of this {@code Class#method}. */
        Stream<AbstractInsnNode> functionsNamed(String function) {
            return Stream.of(node.instructions.toArray())
                    .filter(each -> each instanceof InvokeDynamicInsnNode
                            && Target.of(each)
                                    .filter(target -> function.endsWith("#" + target.name))
                                    .isPresent());
        }

        /** The source line of an instruction, without a cost. */
        LineCost placeOf(AbstractInsnNode instruction) {
            InlinedLines source = new InlinedLines(
                    type.name,
                    Objects.requireNonNullElse(type.sourceFile, ""),
                    Objects.requireNonNullElse(type.sourceDebug, ""));
            int line = ValueFlow.siteOf(instruction).line();
            return new LineCost(
                    type.name.replace('/', '.'),
                    owner,
                    source.sourceFile(line),
                    source.sourceLine(line),
                    "",
                    Counts.ZERO,
                    Optional.empty());
        }
    }

    /** The method that a call or a function names; the owner is an internal name. */
    record Target(String owner, String name, String descriptor) {
        static Optional<Target> of(AbstractInsnNode each) {
            if (each instanceof MethodInsnNode call) {
                return Optional.of(new Target(call.owner, call.name, call.desc));
            }
            return each instanceof InvokeDynamicInsnNode function
                            && function.bsm.getOwner().endsWith("/LambdaMetafactory")
                            && function.bsmArgs[1] instanceof Handle body
                    ? Optional.of(new Target(body.getOwner(), body.getName(), body.getDesc()))
                    : Optional.empty();
        }

        boolean writes() {
            return name.matches(WRITES);
        }

        String qualifiedName() {
            return owner + "#" + name;
        }
    }

    /** Leaves out the classes of the tests. */
    public MainCode(Stream<CompiledClass> all) {
        all.filter(type -> !type.ofTests())
                .forEach(type -> classes.putIfAbsent(type.name().replace('.', '/'), type));
    }

    /** The code of all modules. */
    public static MainCode of(Map<String, List<CompiledClass>> modules) {
        return new MainCode(modules.values().stream().flatMap(List::stream));
    }

    boolean has(String type) {
        return classes.containsKey(type);
    }

    /** Those that a class declares; none if it is not the project's. */
    List<Method> methodsOf(String type) {
        return !has(type)
                ? List.of()
                : methods.computeIfAbsent(type, name -> {
                    LambdaOwners owners = new LambdaOwners(classes.get(name).bytes());
                    return node(name).methods.stream()
                            .map(method -> new Method(
                                    node(name),
                                    method,
                                    owners.of(method.name, method.desc).split("\\.", 2)[0]))
                            .toList();
                });
    }

    /** The methods of the classes that the other code lacks, or has in another version. */
    Stream<Method> methodsNotIn(MainCode other) {
        return classes.keySet().stream()
                .filter(type -> !other.has(type)
                        || !other.classes.get(type).hasContent(classes.get(type).bytes()))
                .flatMap(type -> methodsOf(type).stream());
    }

    /** The methods of a {@link Method#family}. */
    Stream<Method> family(String family) {
        return classes.keySet().stream()
                .filter(type -> family.startsWith(SourceNames.stable(type) + "#"))
                .flatMap(type -> methodsOf(type).stream())
                .filter(method -> method.family().equals(family));
    }

    /**
     * The methods that a method may call, also through the interface of a library. An anonymous class that it creates
     * is taken to run.
     */
    Stream<Method> calleesOf(Method method) {
        return method.targets()
                .distinct()
                .filter(target -> !target.owner.equals("java/lang/Object"))
                .flatMap(target -> target.name.equals("<init>") && SourceNames.isAnonymous(target.owner)
                        ? methodsOf(target.owner).stream()
                        : declarations(target).stream());
    }

    /** The methods with code that a call of the project's own method can reach. */
    List<Method> implementations(Target target) {
        return has(target.owner) ? declarations(target) : List.of();
    }

    private List<Method> declarations(Target target) {
        List<String> below = subtypes.computeIfAbsent(
                target.owner,
                owner -> classes.keySet().stream()
                        .filter(type -> !type.equals(owner) && ancestorsOf(type).contains(owner))
                        .toList());
        Function<String, Stream<Method>> declared = type -> methodsOf(type).stream()
                .filter(method -> method.node.name.equals(target.name)
                        && method.node.desc.equals(target.descriptor)
                        && method.node.instructions.size() > 0);
        List<Method> own = declared.apply(target.owner).toList();
        Stream<Method> above =
                own.isEmpty() ? ancestorsOf(target.owner).stream().sorted().flatMap(declared) : own.stream();
        return Stream.concat(
                        above,
                        target.name.startsWith("<")
                                ? Stream.empty()
                                : below.stream().flatMap(declared))
                .toList();
    }

    Loops loopsOf(Method method) {
        return loops.computeIfAbsent(method.node, node -> new Loops(node, this::isEnum, this::givesConstants));
    }

    /** Whether a call that runs a function for each element does so for items. */
    boolean appliesToItems(Method method, InvokeDynamicInsnNode function, MethodInsnNode consumer) {
        List<MethodNode> body = implementations(Target.of(function).orElseThrow()).stream()
                .map(Method::node)
                .toList();
        return loopsOf(method).appliesToItems(function, consumer, body);
    }

    private boolean isEnum(String type) {
        return has(type) && (node(type).access & Opcodes.ACC_ENUM) != 0;
    }

    /** Whether all that the code assigns to a field, or returns from a method, is a collection of constants. */
    private boolean givesConstants(AbstractInsnNode source) {
        if (constants.putIfAbsent(source, false) == null) {
            List<Method> givers = source instanceof FieldInsnNode field
                    ? methodsOf(field.owner)
                    : implementations(Target.of(source).orElseThrow());
            List<Boolean> given = givers.stream()
                    .flatMap(method -> Stream.of(method.node.instructions.toArray())
                            .filter(each -> gives(each, source))
                            .map(each ->
                                    loopsOf(method).hasConstants(each, each.getOpcode() == Opcodes.PUTFIELD ? 1 : 0)))
                    .toList();
            constants.put(source, !given.isEmpty() && !given.contains(false));
        }
        return constants.get(source);
    }

    private boolean gives(AbstractInsnNode each, AbstractInsnNode source) {
        if (!(source instanceof FieldInsnNode get)) {
            return each.getOpcode() == Opcodes.ARETURN;
        }
        return each instanceof FieldInsnNode put
                && put.getOpcode() == get.getOpcode() + 1
                && put.name.equals(get.name)
                && node(get.owner).fields.stream()
                        .anyMatch(field -> field.name.equals(get.name) && (field.access & Opcodes.ACC_FINAL) != 0);
    }

    /** Whether the objects that receive such calls are handlers or strategies rather than data. */
    boolean isHandler(String type, boolean isInterface) {
        return isInterface
                ? !type.matches("java/util/\\w*|java/lang/Iterable")
                : has(type)
                        && (node(type).access & Opcodes.ACC_ABSTRACT) != 0
                        && !classes.get(type).mentions("/persistence/Id;");
    }

    /** Whether it is a method of a Spring Data repository, or a way to read through JPA. */
    boolean usesDatabase(Target target) {
        boolean repository = ancestorsOf(target.owner).stream()
                .anyMatch(type -> type.matches("org/springframework/data/.*(Repository|Executor)"));
        return repository || (target.owner.matches(JPA) && (target.name.matches(JPA_READS) || target.writes()));
    }

    /** Whether an instruction gets a field that JPA may load on demand. The annotation may be on its getter. */
    boolean getsAssociation(AbstractInsnNode each) {
        if (!(each instanceof FieldInsnNode get) || get.getOpcode() != Opcodes.GETFIELD || !has(get.owner)) {
            return false;
        }
        return Stream.concat(
                        node(get.owner).fields.stream()
                                .filter(field -> field.name.equals(get.name))
                                .map(field -> field.visibleAnnotations),
                        node(get.owner).methods.stream()
                                .filter(method -> method.name.equalsIgnoreCase("get" + get.name))
                                .map(method -> method.visibleAnnotations))
                .filter(Objects::nonNull)
                .flatMap(List::stream)
                .anyMatch(annotation -> annotation.desc.matches(ASSOCIATION));
    }

    /** The type itself, and all above it as far as the project's classes show. */
    private Set<String> ancestorsOf(String type) {
        return ancestors.computeIfAbsent(
                type,
                start -> ValueFlow.closure(
                        List.of(start),
                        each -> has(each)
                                ? classes.get(each).parents().map(name -> name.replace('.', '/'))
                                : Stream.empty()));
    }

    private ClassNode node(String type) {
        return nodes.computeIfAbsent(type, name -> classes.get(name).parse());
    }
}
