package dev.postage.report.cost.code.loops;

import static dev.postage.report.cost.code.loops.ItemCall.Kind.QUERY;
import static dev.postage.report.cost.code.loops.ItemCall.Kind.REQUEST;
import static dev.postage.report.cost.code.loops.ItemCall.Kind.WRITE;

import dev.postage.report.cost.code.classes.MainCode;
import dev.postage.report.cost.code.classes.MainCode.Target;
import dev.postage.report.runs.SourceNames;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AnnotationNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.FieldNode;

/** Tells from libraries' interfaces, annotations and mapper files which methods use a database or a server. */
record Declarations(MainCode code, DataMappings mappings) {
    /** A request whose verb is up to the code around it. */
    static final Answer NO_VERB = Answer.unknown("whether the request reads or writes");

    /** The methods of some types that read, write, or may do either. They are patterns, for subtypes too. */
    private record Api(Pattern types, ItemCall.Kind kind, String reads, String writes, String others) {
        Api(String types, ItemCall.Kind kind, String reads, String writes, String others) {
            this(Pattern.compile(types), kind, reads, writes, others);
        }
    }

    private static final String SAVES = "(save|insert|update|delete|remove|persist|merge)\\w*";
    private static final String FINDS = "(find|get|select|query|read|search|stream|list|page|count|exists)\\w*";

    /** Batches are the remedy, and a reference loads nothing, so neither is listed. */
    private static final List<Api> APIS = List.of(
            new Api(".*/(CallableStatement|StoredProcedureQuery)", QUERY, "", "", "execute(Query)?|get\\w*Result\\w*"),
            new Api("java/sql/\\w*Statement", QUERY, "executeQuery", "execute(Large)?Update", "execute"),
            new Api(
                    "(jakarta|javax)/persistence/\\w*(EntityManager|Query)|org/hibernate/(\\w*Session|query/\\w*Query)",
                    QUERY,
                    "find|get|getSingleResult(OrNull)?|getResult(List|Stream)|list|uniqueResult\\w*",
                    SAVES + "|executeUpdate",
                    ""),
            new Api(
                    "org/springframework/data/.*(Repository(ExtensionsKt)?|Executor)",
                    QUERY,
                    "(?!(getReferenceById|getById|getOne)$)" + FINDS,
                    SAVES,
                    ""),
            new Api(
                    "org/springframework/jdbc/core/.*(Template|Operations|StatementSpec)",
                    QUERY,
                    "query\\w*",
                    "update",
                    ""),
            new Api(
                    ".*/SqlSession(Template)?|com/baomidou/.*(BaseMapper|IService|ServiceImpl|QueryChainWrapper)",
                    QUERY,
                    "(select\\w|list|page|count|one)\\w*|exists|get(ById|One\\w*)",
                    "(?!.*Batch)" + SAVES,
                    ""),
            new Api("org/jdbi/v3/core/Handle", QUERY, "createQuery|select", "createUpdate|execute", ""),
            new Api("org/jooq/(Insert|Update|Delete|Merge)\\w*", QUERY, "", "execute|fetch\\w*", ""),
            new Api("org/jooq/(Select.*|ResultQuery|DSLContext|.*DAOImpl)", QUERY, "(fetch|find|exists).*", "", ""),
            new Api(
                    "org/springframework/web/client/Rest(Template|Operations)",
                    REQUEST,
                    "(get|head)For\\w+",
                    "(post|patch)For\\w+|put|delete",
                    "exchange|execute"),
            new Api(
                    "org/springframework/web/.*/RestClient\\$\\w+Spec|java/net/http/HttpClient|okhttp3/Call"
                            + "|org/apache/(http|hc)/.*HttpClient",
                    REQUEST,
                    "",
                    "",
                    "to(Bodiless)?Entity|exchange|send|sendAsync|execute|enqueue"),
            new Api("org/springframework/web/.*/RestClient\\$ResponseSpec", REQUEST, "", "", "body"),
            new Api("org/springframework/web/.*/WebClient\\$\\w+Spec", REQUEST, "", "", "retrieve|exchange\\w*"));

    /** Patterns for the {@link #annotationsOf annotations} of a method without code. The first that is found counts. */
    private static final Pattern WRITING = Pattern.compile("/(Modifying|Sql(Update|Batch));|ibatis/annotations/"
            + "(Insert|Update|Delete)|/(Post|Put|Patch|Delete)(Mapping|Exchange);|[/ =](POST|PUT|PATCH|DELETE)\\b");

    private static final Pattern QUERYING = Pattern.compile(
            "(?s)(?:springframework/data/[\\w/]*Query|ibatis/annotations/Select\\w*|/SqlQuery);(?:.*?value=([^\0]*))?");
    private static final Pattern GETTING = Pattern.compile("/Get(Mapping|Exchange);|[/ =](GET|HEAD)\\b");
    private static final String MARKUP = "--.*\\R|<!\\[CDATA.|]]>|</?\\w+(\\s+\\w+\\s*=\\s*([\"'])[^<]*?\\2)*\\s*/?>";

    private static final Pattern ASSOCIATION =
            Pattern.compile("/persistence/((One|Many)To(One|Many)|ElementCollection);");
    private static final Pattern IN_BATCHES = Pattern.compile("hibernate/annotations/BatchSize;|SUBSELECT");

    /** What a method is declared to do; empty if nothing says so, or if the project has its code. */
    Optional<Access> of(Target target) {
        // the code behind a Feign client is only its fallback
        if (!code.implementations(target).isEmpty()
                && !annotationsOfClass(target.owner()).contains("/FeignClient;")) {
            return Optional.empty();
        }
        String callee = nameOf(target);
        List<MainCode.Method> own = code.index().ancestorsOf(target.owner()).stream()
                .flatMap(type -> code.methodsOf(type).stream())
                .filter(method -> method.node().name.equals(target.name())
                        && method.node().desc.equals(target.descriptor()))
                .toList();
        String subject = code.has(target.owner()) ? callee : "";
        Access plain = new Access(QUERY, Answer.YES, callee, subject, "");
        String mapped = mappings.statementOf(code.index().ancestorsOf(target.owner()), target.name());
        return own.stream()
                .flatMap(method -> annotated(method, mapped, plain).stream())
                .findFirst()
                .or(() -> inLibrary(target, plain))
                .or(() -> own.stream().findAny().flatMap(method -> byName(target, plain)));
    }

    static String nameOf(Target target) {
        return SourceNames.withoutPackage(target.owner().replace('/', '.')) + "." + target.name();
    }

    private Optional<Access> annotated(MainCode.Method method, String mapped, Access plain) {
        String annotations = annotationsOf(method.node().visibleAnnotations);
        Matcher query = QUERYING.matcher(annotations);
        boolean queries = query.find();
        if (queries || mapped.startsWith("select")) {
            String text = queries ? Objects.toString(query.group(1), "") : mapped.substring("select".length());
            ItemCall.Kind kind = annotations.contains("/Modifying;") ? WRITE : QUERY;
            return Optional.of(new Access(kind, Answer.YES, plain.callee(), plain.subject(), oneLine(text)));
        } else if (annotations.contains("/Procedure;")) {
            return Optional.of(plain.as(QUERY, Reads.NO_TEXT));
        } else if (!mapped.isEmpty() || WRITING.matcher(annotations).find()) {
            return Optional.of(plain.as(WRITE, Answer.YES));
        }
        return GETTING.matcher(annotations).find() ? Optional.of(plain.as(REQUEST, Answer.YES)) : Optional.empty();
    }

    /** Without the comments that end with their line, and the markup of MyBatis. */
    static String oneLine(String statement) {
        String text = statement.replace("<where>", " where ").replaceAll(MARKUP, " ");
        text = text.replace("&lt;", "<").replace("&gt;", ">");
        return text.replaceAll("\\s+", " ").strip();
    }

    private Optional<Access> inLibrary(Target target, Access plain) {
        for (Api api : APIS) {
            if (code.index().ancestorsOf(target.owner()).stream().anyMatch(api.types.asMatchPredicate())) {
                if (target.name().matches(api.writes)) {
                    return Optional.of(plain.as(WRITE, Answer.YES));
                } else if (target.name().matches(api.reads)) {
                    return Optional.of(plain.as(api.kind, Answer.YES));
                } else if (target.name().matches(api.others)) {
                    return Optional.of(plain.as(api.kind, api.kind == REQUEST ? NO_VERB : Reads.NO_TEXT));
                }
            }
        }
        return Optional.empty();
    }

    /** A library that Postage does not know may implement the project's interface. */
    private static Optional<Access> byName(Target target, Access plain) {
        boolean suggests = target.owner().matches(".*(Mapper|Dao|DAO|Repository|Client)")
                && target.name().matches(FINDS);
        Answer doubt = Answer.unknown("whether " + plain.callee() + " reads, as its name suggests");
        return suggests ? Optional.of(plain.as(QUERY, doubt)) : Optional.empty();
    }

    /** Whether JPA may load a field on demand. The annotation may be on its getter. */
    boolean isAssociation(FieldInsnNode get) {
        return code.has(get.owner) && ASSOCIATION.matcher(annotationsOf(get)).find();
    }

    /** Whether an association is loaded for many owners at once, by its own mapping or by that of its entity. */
    boolean loadsInBatches(FieldInsnNode get) {
        String entity = annotationsOfClass(Type.getType(get.desc).getInternalName());
        return mappings.loadsInBatches()
                || IN_BATCHES.matcher(annotationsOf(get) + entity).find();
    }

    private String annotationsOfClass(String name) {
        return code.index()
                .find(name)
                .map(type -> annotationsOf(type.visibleAnnotations))
                .orElse("");
    }

    private String annotationsOf(FieldInsnNode get) {
        List<ClassNode> types = code.index().lineage(get.owner).toList();
        Stream<FieldNode> fields = types.stream().flatMap(type -> type.fields.stream());
        return Stream.concat(
                        fields.filter(field -> field.name.equals(get.name)).map(field -> field.visibleAnnotations),
                        types.stream()
                                .flatMap(type -> type.methods.stream())
                                .filter(method -> method.name.equalsIgnoreCase("get" + get.name))
                                .map(method -> method.visibleAnnotations))
                .map(Declarations::annotationsOf)
                .collect(Collectors.joining());
    }

    /** Each descriptor, followed by {@code name=value} and a zero for each of its elements. */
    private static String annotationsOf(List<AnnotationNode> allOrNull) {
        StringBuilder text = new StringBuilder();
        for (AnnotationNode annotation : Objects.requireNonNullElse(allOrNull, List.<AnnotationNode>of())) {
            text.append(annotation.desc);
            List<Object> values = Objects.requireNonNullElse(annotation.values, List.of());
            for (int i = 0; i < values.size(); i += 2) {
                text.append(values.get(i))
                        .append('=')
                        .append(textOf(values.get(i + 1)))
                        .append('\0');
            }
        }
        return text.toString();
    }

    private static String textOf(Object value) {
        return value instanceof List<?> list
                ? list.stream().map(Declarations::textOf).collect(Collectors.joining(" "))
                : value instanceof String[] constant ? String.join(" ", Arrays.asList(constant)) : value.toString();
    }
}
