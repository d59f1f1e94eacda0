package dev.postage.report.cost.code.loops;

import dev.postage.agent.counts.ReadPath;
import dev.postage.report.cost.code.classes.MainCode;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.LdcInsnNode;

/** Tells what happens at the end of a recorded call path. */
record ReadKinds(MainLoops loops, DatabaseCalls database) {
    private static final Pattern QUERY = Pattern.compile("(?is)(/\\*.*?\\*/|[\\s(])*(select|with|values)\\b.*");
    private static final Pattern NEW_KEY = Pattern.compile("(?i)nextval|next value for|last_insert_id|currval");
    private static final Pattern LAZY =
            Pattern.compile("(java\\.(util|lang)|kotlin|org\\.hibernate\\.collection|.*\\.indirection)\\..*"
                    + "|.*(\\$HibernateProxy|_jvst|_hibernate_read).*");

    /** A batch is the remedy, and a reference loads nothing. */
    private static final Pattern HARMLESS = Pattern.compile("execute\\w*Batch|batchUpdate|flush|getReference.*|getOne");

    /** A lazy association that is loaded for many owners at once. */
    private static final Pattern FOR_MANY = Pattern.compile("(?i)\\b(in|any) ?\\(");

    private static final String SENDS_DATA =
            "POST|PUT|PATCH|DELETE|post|patch|setDoOutput|.*/Http(Post|Put|Patch|Delete)";

    static final String LANGUAGE = "java/(util|lang)/.*|kotlin/.*";

    /** The method that the innermost frame calls, perhaps through a method reference. */
    MainCode.Target calleeOf(PathFrame last) {
        MainCode.Target direct = MainCode.Target.of(last.call().orElseThrow()).orElseThrow();
        Stream<AbstractInsnNode> functions = last.step().looped().isEmpty()
                ? loops.of(last.method()).flow.inputs(last.call().orElseThrow())
                : last.method().functionsNamed(last.step().looped());
        return functions
                .filter(each -> each instanceof InvokeDynamicInsnNode
                        && (direct.owner().matches(LANGUAGE)
                                || !last.step().looped().isEmpty()))
                .flatMap(each -> MainCode.Target.of(each).stream())
                .filter(target -> !target.name().contains("lambda"))
                .findFirst()
                .orElse(direct);
    }

    /** Empty if the call needs no advice. */
    Optional<ItemCall.Kind> kindOf(ReadPath path, PathFrame last, MainCode.Target callee) {
        if (HARMLESS.matcher(callee.name()).matches()
                && (path.kind() != ReadPath.Kind.SQL || !isQuery(path.statement()))) {
            return Optional.empty();
        }
        boolean ofLanguage = callee.owner().matches(LANGUAGE);
        ItemCall.Kind read = switch (path.kind()) {
            case HTTP -> ItemCall.Kind.REQUEST;
            case SQL ->
                ofLanguage
                                || (LAZY.matcher(
                                                        last.step().looped().isEmpty()
                                                                ? last.step().callee()
                                                                : last.step().looped())
                                                .matches()
                                        && !database.usesDatabase(callee))
                        ? ItemCall.Kind.LAZY_ASSOCIATION
                        : ItemCall.Kind.QUERY;
            case LOOK_UP, MOCK -> ItemCall.Kind.QUERY;
        };
        boolean writes = (DatabaseCalls.writes(callee) && !ofLanguage)
                || (path.kind() == ReadPath.Kind.SQL
                        && !isQuery(path.statement())
                        && !callee.name().equals("executeQuery"));
        boolean sendsData = path.kind() == ReadPath.Kind.HTTP
                && mentions(last.method(), SENDS_DATA)
                && !mentions(last.method(), "GET|.*/HttpGet");
        ItemCall.Kind kind = writes || sendsData ? ItemCall.Kind.WRITE : read;
        boolean batched = kind == ItemCall.Kind.LAZY_ASSOCIATION
                && FOR_MANY.matcher(path.statement()).find();
        boolean otherMock = path.kind() == ReadPath.Kind.MOCK && !database.usesDatabase(callee);
        return batched || otherMock ? Optional.empty() : Optional.of(kind);
    }

    /** Whether a method has a call, field, type or text with such a name. */
    private static boolean mentions(MainCode.Method method, String name) {
        return Stream.of(method.node().instructions.toArray())
                .anyMatch(each -> Loops.calls(each, ".*", name)
                        || Loops.calls(each, name, "<init>")
                        || (each instanceof FieldInsnNode field && field.name.matches(name))
                        || (each instanceof LdcInsnNode text
                                && text.cst.toString().matches(name)));
    }

    private static boolean isQuery(String statement) {
        return QUERY.matcher(statement).matches() && !NEW_KEY.matcher(statement).find();
    }
}
