package dev.postage.report.code.directives;

import dev.postage.report.code.classes.CompiledClass;
import dev.postage.report.code.classes.MainCode;
import dev.postage.report.code.classes.MethodCode;
import dev.postage.report.files.Spelling;
import dev.postage.report.runs.MethodKey;
import dev.postage.report.runs.SourceNames;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/** Finds the hot methods of the main code, from {@code postage:hot} directives and from names. Not thread-safe. */
public final class HotMethodFinder {
    private final List<CompiledClass> classes;
    private final MainCode code;
    private final Set<MainCode.Method> marked = new LinkedHashSet<>();
    private final Set<MainCode.Method> named = new LinkedHashSet<>();
    private final List<HotDirective> directives = new ArrayList<>();
    private final List<String> warnings = new ArrayList<>();

    public HotMethodFinder(List<CompiledClass> classes) {
        this.classes = classes;
        this.code = new MainCode(classes.stream());
    }

    /**
     * Adds the hot directives in the current sources, and accepts those that belong to a method.
     *
     * @param skipped whether the build had no need to compile the file at a path
     */
    public void add(Directives all, Predicate<String> skipped) {
        for (Directive each : all.open(Directive.Kind.HOT)) {
            HotDirective directive = new HotDirective(each);
            directives.add(directive);
            List<MainCode.Method> methods = methodsAt(directive);
            marked.addAll(methods);
            boolean unbuilt = directive.declaration().isPresent()
                    && !each.path().matches("(.*/)?src/\\w*[Tt]est.*")
                    && classes.stream().noneMatch(directive::isSourceOf);
            if (!methods.isEmpty() || (unbuilt && skipped.test(each.path()))) {
                all.accept(each);
            } else if (unbuilt) {
                all.reject(
                        each, "The build compiled no main code from there. Add the file or its module to the build.");
            }
        }
    }

    /**
     * Adds a hot directive of the base commit. Call this after the current directives have been added.
     *
     * @param today the current text of the directive's file
     * @param successors the current keys of the methods that the base ran
     */
    public void addEarlier(HotDirective directive, String today, Map<MethodKey, MethodKey> successors) {
        Optional<HotDirective.Declaration> declared = directive.declaration();
        if (declared.isEmpty()
                || namesakes(directive).anyMatch(other -> other.declaration().equals(declared))) {
            return;
        }
        String text = Directive.normalised(today);
        List<MainCode.Method> same =
                directive.movedTo(text).map(this::methodsAt).orElse(List.of());
        List<MainCode.Method> methods = same.isEmpty() ? successorsOf(directive, successors) : same;
        marked.addAll(methods);
        if (methods.isEmpty()
                && !text.equals(directive.directive().source())
                && namesakes(directive).findAny().isEmpty()) {
            warnings.add("The hot method at " + directive.directive().place()
                    + " of the base is gone. If another has taken its place," + " mark that with postage:hot.");
        }
    }

    /** The current directives on methods with the same name and class as this directive's method. */
    private Stream<HotDirective> namesakes(HotDirective directive) {
        return directives.stream()
                .filter(other ->
                        other.directive().path().equals(directive.directive().path()))
                .filter(other -> nameOf(other).equals(nameOf(directive))
                        && other.declaration()
                                .map(HotDirective.Declaration::types)
                                .equals(directive.declaration().map(HotDirective.Declaration::types)));
    }

    /**
     * Finds the methods that may have replaced one whose declaration has changed. All overloads qualify, unless a
     * current directive selects one of them.
     */
    private List<MainCode.Method> successorsOf(HotDirective directive, Map<MethodKey, MethodKey> successors) {
        if (namesakes(directive).findAny().isPresent()) {
            return List.of();
        }
        String topLevel = directive.directive().fileName().replaceFirst("\\.\\w+$", "");
        Stream<MainCode.Method> renamed = successors.keySet().stream()
                .filter(old -> hasName(old.name(), nameOf(directive))
                        && SourceNames.withoutPackage(old.className()).matches(Pattern.quote(topLevel) + "(Kt|\\$.*)?")
                        && directive.isInPackage(old.className()))
                .map(successors::get)
                .flatMap(
                        key -> methodsIn(type -> SourceNames.stable(type.name()).equals(key.className()))
                                .filter(method -> method.key().equals(key)));
        return Stream.concat(renamed, named(directive)).toList();
    }

    /**
     * Adds the methods that match a name such as {@code Decoder#decode}. The class name may include its package and
     * outer classes.
     *
     * @return whether any method matches
     */
    public boolean add(String name) {
        String[] parts = name.split("#", 2);
        List<MainCode.Method> methods = methodsIn(type -> isCalled(type, parts[0]))
                .filter(method -> hasName(method.node().name, parts[1]))
                .flatMap(this::withCode)
                .toList();
        named.addAll(methods);
        return !methods.isEmpty();
    }

    /** Whether the class in a name such as {@code Decoder#decode} was built. */
    public boolean hasClassOf(String name) {
        return classes.stream().anyMatch(type -> isCalled(type, name.split("#", 2)[0]));
    }

    /** The error message for a name that matches no method, with a suggestion. */
    public String whyUnknown(String name) {
        String typed = name.replaceFirst("^[^#]*[.$]", "");
        List<String> known = classes.stream()
                .flatMap(type -> type.methods().stream())
                .map(MethodCode::key)
                .filter(key -> !key.descriptor().isEmpty())
                .map(key -> key.className().replaceFirst(".*[.$]", "") + "#" + key.name())
                .distinct()
                .sorted()
                .toList();
        Optional<String> likely = Spelling.nearest(typed, known)
                .or(() -> known.stream()
                        .filter(each -> each.endsWith(typed.substring(typed.indexOf('#'))))
                        .min(Comparator.comparing(each -> !each.equals(typed))));
        return "--hot '" + name + "' matches no method of the main code."
                + likely.map(each -> " Did you mean '" + each + "'?").orElse(" Name one as in 'Decoder#decode'");
    }

    private static boolean isCalled(CompiledClass type, String name) {
        return ("." + type.name().replace('$', '.')).endsWith("." + name.replace('$', '.'));
    }

    /**
     * The methods that a directive makes hot. Line numbers distinguish overloads. An abstract method has no lines, and
     * is replaced by its implementations.
     */
    private List<MainCode.Method> methodsAt(HotDirective directive) {
        if (directive.declaration().filter(HotDirective.Declaration::hasBody).isEmpty()) {
            return likeliest(directive, named(directive).filter(MainCode.Method::isAbstract))
                    .flatMap(this::withCode)
                    .toList();
        }
        if (named(directive).allMatch(method -> method.firstLineFrom(0).isEmpty())) {
            return likeliest(directive, named(directive))
                    .flatMap(this::withCode)
                    .toList();
        }
        int line = directive.directive().line();
        return named(directive)
                .filter(method -> method.firstLineFrom(line).isPresent())
                // Kotlin names a local function after the one around it
                .min(Comparator.comparing((MainCode.Method method) -> method.isLocalFunction())
                        .thenComparingInt(method -> method.firstLineFrom(line).orElseThrow()))
                .stream()
                .toList();
    }

    /**
     * Chooses among methods of the same name that have no line numbers, by their class and parameters. A criterion that
     * none of them meets is ignored, because compilers add parameters and erase types.
     */
    private static Stream<MainCode.Method> likeliest(HotDirective directive, Stream<MainCode.Method> namesakes) {
        List<MainCode.Method> left = namesakes.toList();
        for (Predicate<MainCode.Method> trait :
                directive.declaration().map(HotMethodFinder::traitsOf).orElse(List.of())) {
            left = left.stream().anyMatch(trait) ? left.stream().filter(trait).toList() : left;
        }
        return left.stream();
    }

    private static List<Predicate<MainCode.Method>> traitsOf(HotDirective.Declaration declared) {
        return List.of(
                method -> ("/" + method.type().name).endsWith("/" + String.join("$", declared.types())),
                method -> Type.getArgumentCount(method.node().desc) == declared.parameters(),
                method -> Stream.of(Type.getArgumentTypes(method.node().desc))
                        .map(type -> Pattern.quote(type.getClassName().replaceFirst(".*[.$]", "")))
                        .collect(Collectors.joining("[ <].*\\b", ".*\\b", "[ <].*"))
                        .transform(declared.signature().replace("...", "[]")::matches));
    }

    private Stream<MainCode.Method> named(HotDirective directive) {
        String name = nameOf(directive);
        return methodsIn(directive::isSourceOf).filter(method -> hasName(method.node().name, name));
    }

    private static String nameOf(HotDirective directive) {
        return directive.declaration().map(HotDirective.Declaration::name).orElse("");
    }

    /**
     * Whether a compiled method has the name that was written. Kotlin adds its module to the name of an internal
     * function, and a hash if it takes a value class.
     */
    private static boolean hasName(String compiled, String written) {
        return compiled.equals(written)
                || (compiled.matches(Pattern.quote(written) + "[$-].+")
                        && !compiled.matches(".*\\$(lambda|default).*"));
    }

    private Stream<MainCode.Method> withCode(MainCode.Method method) {
        if (!method.isAbstract()) {
            return Stream.of(method);
        }
        MainCode.Target target = new MainCode.Target(method.type().name, method.node().name, method.node().desc);
        return code.implementations(target).stream().flatMap(this::bridgeTargets);
    }

    /** Replaces a bridge method, which is not counted, with the method that it calls. */
    private Stream<MainCode.Method> bridgeTargets(MainCode.Method method) {
        return (method.node().access & Opcodes.ACC_BRIDGE) == 0
                ? Stream.of(method)
                : code.calleesOf(method).filter(callee -> callee.node().name.equals(method.node().name));
    }

    private Stream<MainCode.Method> methodsIn(Predicate<CompiledClass> wanted) {
        return classes.stream()
                .filter(wanted)
                .flatMap(type -> code.methodsOf(type.name().replace('.', '/')).stream())
                .filter(method -> (method.node().access & Opcodes.ACC_BRIDGE) == 0);
    }

    /** The warnings about hot methods of the base that no longer exist. */
    public List<String> warnings() {
        return List.copyOf(warnings);
    }

    /** The hot methods that have been added, sorted by name. */
    public List<HotPath> paths() {
        // anonymous classes share their keys
        return Stream.concat(marked.stream(), named.stream())
                .distinct()
                .collect(Collectors.groupingBy(MainCode.Method::key, TreeMap::new, Collectors.toList()))
                .values()
                .stream()
                .map(methods -> HotPath.from(methods, code, Collections.disjoint(methods, marked)))
                .toList();
    }
}
