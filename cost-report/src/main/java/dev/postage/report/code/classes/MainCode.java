package dev.postage.report.code.classes;

import dev.postage.agent.library.LambdaOwners;
import dev.postage.report.runs.MethodKey;
import dev.postage.report.runs.SourceNames;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.LineNumberNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;

/** Looks up the methods and types of a commit's main code, which it parses on demand. Not thread-safe. */
public final class MainCode {
    /** By internal name. */
    private final Map<String, CompiledClass> classes = new TreeMap<>();

    private final ClassIndex index;
    private final Map<String, List<Method>> methods = new HashMap<>();
    private final Map<String, List<Target>> functions = new HashMap<>();

    /**
     * A method with its class.
     *
     * @param owner the name of the enclosing method if this is a lambda; otherwise its own name
     */
    public record Method(ClassNode type, MethodNode node, String owner) {
        /** A name that a method shares with its overloads and their lambdas, at every commit. */
        public String family() {
            return SourceNames.stable(type.name) + "#" + owner;
        }

        /** Its stable key. */
        public MethodKey key() {
            return SourceNames.stable(new MethodKey(type.name.replace('/', '.'), node.name, node.desc));
        }

        /** Whether a compiler made it from a lambda or a local function. */
        public boolean isLocalFunction() {
            return node.name.contains("$") && (node.access & Opcodes.ACC_PRIVATE) != 0;
        }

        /** Whether it is declared without a body. */
        public boolean isAbstract() {
            return (node.access & Opcodes.ACC_ABSTRACT) != 0;
        }

        /** Its instructions, including labels and line numbers. */
        public Stream<AbstractInsnNode> instructions() {
            return Stream.of(node.instructions.toArray());
        }

        /** Its lowest line with code that is not above this one. */
        public OptionalInt firstLineFrom(int line) {
            return instructions()
                    .filter(LineNumberNode.class::isInstance)
                    .mapToInt(start -> ((LineNumberNode) start).line)
                    .filter(number -> number >= line)
                    .min();
        }

        /** What it calls, or makes a function of. */
        public Stream<Target> targets() {
            return instructions().flatMap(each -> Target.of(each).stream());
        }

        /** The instructions that create a lambda or method reference with the name of this {@code Class#method}. */
        public Stream<AbstractInsnNode> functionsNamed(String function) {
            return instructions()
                    .filter(each -> each instanceof InvokeDynamicInsnNode
                            && Target.of(each)
                                    .filter(target -> function.endsWith("#" + target.name))
                                    .isPresent());
        }
    }

    /** The method that a call or a function names; the owner is an internal name. */
    public record Target(String owner, String name, String descriptor) {
        /** Empty unless the instruction is a call, a lambda or a method reference. */
        public static Optional<Target> of(AbstractInsnNode each) {
            if (each instanceof MethodInsnNode call) {
                return Optional.of(new Target(call.owner, call.name, call.desc));
            }
            return each instanceof InvokeDynamicInsnNode function
                            && function.bsm.getOwner().endsWith("/LambdaMetafactory")
                            && function.bsmArgs[1] instanceof Handle body
                    ? Optional.of(new Target(body.getOwner(), body.getName(), body.getDesc()))
                    : Optional.empty();
        }

        /** As {@code package/Class#method}, the same for all overloads. */
        public String qualifiedName() {
            return owner + "#" + name;
        }
    }

    /** Leaves out the classes of the tests. */
    public MainCode(Stream<CompiledClass> all) {
        all.filter(type -> !type.ofTests())
                .forEach(type -> classes.putIfAbsent(type.name().replace('.', '/'), type));
        index = ClassIndex.of(classes.values().stream().map(CompiledClass::file));
    }

    /** The code of all modules. */
    public static MainCode of(Map<String, List<CompiledClass>> modules) {
        return new MainCode(modules.values().stream().flatMap(List::stream));
    }

    /** Its classes and their hierarchy. */
    public ClassIndex index() {
        return index;
    }

    /** Whether the main code has a class with this internal name. */
    public boolean has(String type) {
        return index.has(type);
    }

    /** Whether a name or a string constant in one of its classes contains a text. */
    public boolean mentions(String type, String text) {
        return has(type) && classes.get(type).mentions(text);
    }

    /** Whether any of its classes {@link #mentions} one of these texts. */
    public boolean mentionsAny(List<String> texts) {
        return classes.values().stream()
                .map(type -> new String(type.bytes(), StandardCharsets.ISO_8859_1))
                .anyMatch(file -> texts.stream().anyMatch(file::contains));
    }

    /** The methods that a class declares; none if the class is not the project's. */
    public List<Method> methodsOf(String type) {
        return has(type) ? methods.computeIfAbsent(type, this::parse) : List.of();
    }

    private List<Method> parse(String type) {
        LambdaOwners owners = new LambdaOwners(classes.get(type).bytes());
        ClassNode node = index.find(type).orElseThrow();
        return node.methods.stream()
                .map(method -> new Method(
                        node, method, owners.of(method.name, method.desc).split("\\.", 2)[0]))
                .toList();
    }

    /** The methods of a {@link Method#family}. */
    public Stream<Method> family(String family) {
        return classes.keySet().stream()
                .filter(type -> family.startsWith(SourceNames.stable(type) + "#"))
                .flatMap(type -> methodsOf(type).stream())
                .filter(method -> method.family().equals(family));
    }

    /**
     * The methods that a method may call, also through the interface of a library. An anonymous class that it creates
     * is taken to run. So is a function that it may have been handed.
     */
    public Stream<Method> calleesOf(Method method) {
        return Stream.concat(method.targets(), functionsCalledBy(method))
                .distinct()
                .filter(target -> !target.owner.equals("java/lang/Object"))
                .flatMap(target -> target.name.equals("<init>") && SourceNames.isAnonymous(target.owner)
                        ? methodsOf(target.owner).stream()
                        : declarations(target).stream());
    }

    /**
     * The lambdas and method references that a method's interface calls may run. An interface outside the project, such
     * as {@code Function}, has too many, so they only count if an initialiser of the method's class creates them.
     */
    private Stream<Target> functionsCalledBy(Method method) {
        return method.instructions()
                .filter(each -> each.getOpcode() == Opcodes.INVOKEINTERFACE)
                .map(call -> ((MethodInsnNode) call).owner)
                .flatMap(type -> has(type)
                        ? functions.computeIfAbsent(type, this::functionsOf).stream()
                        : functionsOf(
                                type,
                                methodsOf(method.type.name).stream().filter(each -> each.node.name.startsWith("<"))));
    }

    private List<Target> functionsOf(String type) {
        Stream<String> users = classes.keySet().stream().filter(name -> mentions(name, type));
        return functionsOf(type, users.flatMap(name -> methodsOf(name).stream()))
                .toList();
    }

    private static Stream<Target> functionsOf(String type, Stream<Method> creators) {
        return creators.flatMap(Method::instructions)
                .filter(each ->
                        each instanceof InvokeDynamicInsnNode function && function.desc.endsWith(")L" + type + ";"))
                .flatMap(function -> Target.of(function).stream());
    }

    /** The methods that a method calls without an interface, and that nothing in the main code overrides. */
    public Stream<Method> certainCalleesOf(Method method) {
        return method.instructions()
                .filter(each -> each instanceof MethodInsnNode && each.getOpcode() != Opcodes.INVOKEINTERFACE)
                .map(call -> implementations(Target.of(call).orElseThrow()))
                .filter(targets -> targets.size() == 1)
                .map(targets -> targets.getFirst());
    }

    /** The methods with code that a call of the project's own method can reach. */
    public List<Method> implementations(Target target) {
        return has(target.owner) ? declarations(target) : List.of();
    }

    private List<Method> declarations(Target target) {
        Function<String, Stream<Method>> declared = type -> methodsOf(type).stream()
                .filter(method -> method.node.name.equals(target.name)
                        && method.node.desc.equals(target.descriptor)
                        && method.node.instructions.size() > 0);
        List<Method> found = new ArrayList<>(declared.apply(target.owner).toList());
        if (found.isEmpty()) {
            index.ancestorsOf(target.owner).stream().sorted().flatMap(declared).forEach(found::add);
        }
        if (!target.name.startsWith("<")) {
            index.subtypesOf(target.owner).stream().flatMap(declared).forEach(found::add);
        }
        return found;
    }
}
