package dev.postage.report.code.loops;

import static dev.postage.report.code.loops.ItemCall.Kind.QUERY;
import static dev.postage.report.code.loops.ItemCall.Kind.REQUEST;
import static dev.postage.report.code.loops.ItemCall.Kind.WRITE;

import dev.postage.report.code.classes.MainCode;
import dev.postage.report.code.classes.MainCode.Target;
import dev.postage.report.code.loops.LibraryApi.Effect;
import dev.postage.report.runs.SourceNames;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AnnotationNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.MethodNode;

/** Infers from libraries' interfaces, annotations and mapper files which methods use a database or a server. */
record Declarations(MainCode code, DataMappings mappings) {
    /** A request whose verb is up to the code around it. */
    static final Answer NO_VERB = Answer.unknown("whether the request reads or writes");

    private static final String FINDS = "(find|get|select|query|read|search|stream|list|page|count|exists)\\w*";
    private static final String MARKUP = "--.*\\R|<!\\[CDATA.|]]>|</?\\w+(\\s+\\w+\\s*=\\s*([\"'])[^<]*?\\2)*\\s*/?>";

    /** What a method is declared to do; empty if nothing says so, or if the project has its code. */
    Optional<Access> of(Target target) {
        // the only implementation of a Feign client is its fallback
        if (!code.implementations(target).isEmpty() && !code.mentions(target.owner(), "/FeignClient;")) {
            return Optional.empty();
        }
        String callee = nameOf(target);
        String mapped = mappings.statementOf(code.index().ancestorsOf(target.owner()), target.name());
        List<AnnotationNode> annotations = annotationsOf(target);
        String statement = mapped.startsWith("select") ? mapped.substring("select".length()) : queryIn(annotations);
        Access plain =
                new Access(QUERY, Answer.YES, callee, code.has(target.owner()) ? callee : "", oneLine(statement));
        if (!mapped.isEmpty()) {
            return Optional.of(plain.as(mapped.startsWith("select") ? QUERY : WRITE, Answer.YES));
        }
        Optional<Effect> effect = effectOf(target);
        return effect.isPresent() ? withEffect(plain, effect.get()) : byName(target, plain);
    }

    /** Annotations outrank the method's name, and the library's method that it overrides. */
    Optional<Effect> effectOf(Target target) {
        return effectsOf(annotationsOf(target))
                .filter(effect -> effect.compareTo(Effect.REQUEST) <= 0)
                .min(Comparator.naturalOrder())
                .or(() -> LibraryApi.effectOf(code, target));
    }

    private static Optional<Access> withEffect(Access plain, Effect effect) {
        return switch (effect) {
            case QUERY, LOOK_UP -> Optional.of(plain);
            case WRITE -> Optional.of(plain.as(WRITE, Answer.YES));
            case STATEMENT -> Optional.of(plain.as(QUERY, Reads.NO_TEXT));
            case GET -> Optional.of(plain.as(REQUEST, Answer.YES));
            case REQUEST -> Optional.of(plain.as(REQUEST, NO_VERB));
            case BATCH, ASSOCIATION, EACH, SINGLE, NOTHING -> Optional.empty();
        };
    }

    static String nameOf(Target target) {
        return SourceNames.withoutPackage(target.owner().replace('/', '.')) + "." + target.name();
    }

    private static String queryIn(List<AnnotationNode> annotations) {
        return annotations.stream()
                .filter(annotation -> effectsOf(List.of(annotation)).anyMatch(Effect.QUERY::equals))
                .flatMap(annotation -> elementsOf(annotation).stream())
                .filter(element -> element.startsWith("value="))
                .map(element -> element.substring("value=".length()))
                .collect(Collectors.joining(" "));
    }

    /** Without the comments that end with their line, and the markup of MyBatis. */
    static String oneLine(String statement) {
        String text = statement.replace("<where>", " where ").replaceAll(MARKUP, " ");
        text = text.replace("&lt;", "<").replace("&gt;", ">");
        return text.replaceAll("\\s+", " ").strip();
    }

    /** A library that Postage does not know may implement the project's interface. */
    private Optional<Access> byName(Target target, Access plain) {
        boolean suggests = Loops.matches(target.owner(), ".*(Mapper|Dao|DAO|Repository|Client)")
                && Loops.matches(target.name(), FINDS)
                && declarationsOf(target).findAny().isPresent();
        Answer doubt = Answer.unknown("whether " + plain.callee() + " reads, as its name suggests");
        return suggests ? Optional.of(plain.as(QUERY, doubt)) : Optional.empty();
    }

    /** The declarations of a call's target in the project's own types, the nearest first. */
    Stream<MethodNode> declarationsOf(Target target) {
        return code.index()
                .lineage(target.owner())
                .flatMap(type -> type.methods.stream())
                .filter(method -> method.name.equals(target.name()) && method.desc.equals(target.descriptor()));
    }

    /** Whether JPA may load a field on demand. The annotation may be on its getter. */
    boolean isAssociation(FieldInsnNode get) {
        return effectsOf(annotationsOf(get)).anyMatch(Effect.ASSOCIATION::equals);
    }

    /** Whether an association is loaded for many owners at once. Its mapping and its entity's outrank the setting. */
    boolean loadsInBatches(FieldInsnNode get) {
        List<AnnotationNode> annotations = new ArrayList<>(annotationsOf(get));
        code.index()
                .lineage(Type.getType(get.desc).getInternalName())
                .forEach(entity -> annotations.addAll(orNone(entity.visibleAnnotations)));
        List<Effect> effects = effectsOf(annotations).toList();
        return effects.contains(Effect.BATCH) || (mappings.loadsInBatches() && !effects.contains(Effect.SINGLE));
    }

    private List<AnnotationNode> annotationsOf(Target target) {
        return declarationsOf(target)
                .map(method -> orNone(method.visibleAnnotations))
                .filter(all -> effectsOf(all).findAny().isPresent())
                .findFirst()
                .orElse(List.of());
    }

    private List<AnnotationNode> annotationsOf(FieldInsnNode get) {
        List<AnnotationNode> all = new ArrayList<>();
        for (ClassNode type : code.index().lineage(get.owner).toList()) {
            type.fields.stream()
                    .filter(field -> field.name.equals(get.name))
                    .forEach(field -> all.addAll(orNone(field.visibleAnnotations)));
            type.methods.stream()
                    .filter(method -> method.name.equalsIgnoreCase("get" + get.name))
                    .forEach(method -> all.addAll(orNone(method.visibleAnnotations)));
        }
        return all;
    }

    private static Stream<Effect> effectsOf(List<AnnotationNode> annotations) {
        return annotations.stream().flatMap(annotation -> {
            String name = Type.getType(annotation.desc).getInternalName();
            int slash = name.lastIndexOf('/');
            String in = name.substring(0, Math.max(0, slash));
            return LibraryApi.effectsOf(in, "@" + name.substring(slash + 1), elementsOf(annotation))
                    .limit(1);
        });
    }

    /** As {@code name=value}, once for each text, number or constant in an array. */
    private static List<String> elementsOf(AnnotationNode annotation) {
        List<String> elements = new ArrayList<>();
        List<Object> values = orNone(annotation.values);
        for (int i = 0; i < values.size(); i += 2) {
            for (Object value : values.get(i + 1) instanceof List<?> array ? array : List.of(values.get(i + 1))) {
                if (!(value instanceof Type || value instanceof AnnotationNode)) {
                    elements.add(values.get(i) + "=" + (value instanceof String[] constant ? constant[1] : value));
                }
            }
        }
        return elements;
    }

    private static <T> List<T> orNone(List<T> allOrNull) {
        return Objects.requireNonNullElse(allOrNull, List.of());
    }
}
