package dev.postage.report.code.loops;

import static dev.postage.report.code.loops.ItemCall.Kind.LAZY_ASSOCIATION;
import static dev.postage.report.code.loops.ItemCall.Kind.QUERY;
import static dev.postage.report.code.loops.ItemCall.Kind.REQUEST;
import static dev.postage.report.code.loops.ItemCall.Kind.WRITE;

import dev.postage.agent.counts.ReadPath;
import dev.postage.agent.counts.SqlKind;
import dev.postage.report.code.classes.MainCode.Method;
import dev.postage.report.code.classes.MainCode.Target;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.LdcInsnNode;

/**
 * Answers whether a call reads. What a test saw it do ranks first, and then what it is declared to do. A name alone
 * leaves the answer unknown. Not thread-safe.
 *
 * <p>The answer is also unknown for a stored procedure, for an untested request whose verb the code does not show, and
 * for a read behind other methods, which might answer from a cache. A statement's text overrides its method, so an
 * insert that returns rows is a write, even through {@code executeQuery}.
 */
final class Reads {
    static final Answer NO_TEXT = Answer.unknown("whether the statement reads or writes");

    private static final String CALL = "(?is)[\\s{?=]*(call|exec|execute)\\s+[\\w.]+\\s*[(}?:@].*";
    private static final String LANGUAGE = "java/(util|lang)/.*|kotlin/.*";
    private static final Pattern LAZY =
            Pattern.compile("(java\\.(util|lang)|kotlin|org\\.hibernate\\.collection|.*\\.indirection)\\..*"
                    + "|org\\.hibernate\\.Hibernate#.*|.*(\\$HibernateProxy|_jvst|_hibernate_read).*");
    private static final Pattern STATEMENT_OR_PATH =
            Pattern.compile("(?is)\\s*((select|from|with|insert|update|delete|merge)\\s|/|https?:).*|" + CALL);
    private static final Pattern VERB =
            Pattern.compile("(?:.*(?:Client|Builder|RequestEntity)#|.*#(?=[A-Z]{3})|.*/Http)?"
                    + "((?i:get|head|post|put|patch|delete))(?:#<init>)?|.*#(setDoOutput)");

    /** How Hibernate selects an association for several owners, in place of the usual {@code owner = ?}. */
    private static final String FOR_MANY_OWNERS = "(?is)(?!.*= ?\\?).*\\b(in|any|array_contains) ?\\(+(\\?|select).*";

    private final MainLoops loops;
    private final Declarations declarations;
    private final Set<String> readingCallees;
    private final Set<String> seenInBatches;
    private final Map<String, Boolean> associations = new HashMap<>();
    private final Map<Target, Optional<Access>> declared = new HashMap<>();

    /** @param readingCallees the methods without a declaration that tests have seen use data; it adds to them */
    Reads(MainLoops loops, DataMappings mappings, Set<String> readingCallees, Collection<ReadPath> paths) {
        this.loops = loops;
        this.declarations = new Declarations(loops.code(), mappings);
        this.readingCallees = readingCallees;
        this.seenInBatches = paths.stream()
                .filter(path -> Loops.matches(path.statement(), FOR_MANY_OWNERS))
                .map(Reads::withoutCondition)
                .collect(Collectors.toSet());
    }

    /** What the class files say that an instruction does; empty if it only leads to other code, or to no data. */
    Optional<Access> declaredAt(Site site) {
        if (site.at() instanceof FieldInsnNode get) {
            return getsAssociation(get) ? Optional.of(lazy(get, Answer.NO, "")) : Optional.empty();
        }
        Optional<Access> access = declared(site.target());
        if (access.isEmpty() && readingCallees.contains(site.target().qualifiedName())) {
            // a library that once loaded an association need not read in another place
            access = Optional.of(new Access(QUERY, Answer.NO, Declarations.nameOf(site.target()), "", ""));
        }
        return access.map(found -> refined(found, site, /* innermost= */ true));
    }

    private Optional<Access> declared(Target target) {
        return declared.computeIfAbsent(target, declarations::of);
    }

    /** What a test has done at the end of a path with these sites; empty if it needs no advice. */
    Optional<Access> seenAt(List<Site> sites, ReadPath path) {
        Site last = sites.getLast();
        Optional<Access> known = declared(last.target());
        if (path.kind() == ReadPath.Kind.MOCK || path.kind() == ReadPath.Kind.LOOK_UP) {
            return known.map(access -> refined(access, last, /* innermost= */ true));
        }
        SqlKind statement = SqlKind.of(path.statement());
        ReadPath.Step step = path.steps().getLast();
        boolean lazy = last.target().owner().matches(LANGUAGE)
                || LAZY.matcher(step.looped().isEmpty() ? step.callee() : step.looped())
                        .matches();
        String callee = Declarations.nameOf(last.target());
        if (known.isEmpty() && lazy && path.kind() == ReadPath.Kind.SQL) {
            Access load = association(sites, callee);
            boolean inBatches = seenInBatches.contains(withoutCondition(path));
            Access access = inBatches ? load.as(LAZY_ASSOCIATION, Answer.NO) : load;
            return statement == SqlKind.QUERY ? Optional.of(access) : Optional.empty();
        }
        if (known.isEmpty() && declarations.effectOf(last.target()).equals(Optional.of(LibraryApi.Effect.BATCH))) {
            return Optional.empty();
        }
        if (known.isEmpty()) {
            readingCallees.add(last.target().qualifiedName());
        }
        boolean sql = path.kind() == ReadPath.Kind.SQL;
        Access plain = new Access(sql ? QUERY : REQUEST, sql ? NO_TEXT : Declarations.NO_VERB, callee, "", "");
        Access access = refined(known.orElse(plain), last, /* innermost= */ true);
        // a write may begin with a select
        if (!sql || access.kind() == WRITE || statement == SqlKind.UNKNOWN) {
            return Optional.of(access);
        }
        return Optional.of(access.as(statement == SqlKind.QUERY ? QUERY : WRITE, Answer.YES));
    }

    /** A key that is equal for all batches of one association, of which the last may have a single owner. */
    private static String withoutCondition(ReadPath path) {
        return path.steps() + path.statement().replaceFirst("(?is) where .*", "");
    }

    /** A lazy load is harmless if its mapping has a batch size, whatever the statement for one owner looks like. */
    private Access association(List<Site> sites, String callee) {
        for (int i = sites.size() - 1; i >= 0; i--) {
            List<FieldInsnNode> fields = sourcesOf(sites.get(i), 2)
                    .filter(each -> each instanceof FieldInsnNode get && getsAssociation(get))
                    .map(FieldInsnNode.class::cast)
                    .toList();
            if (!fields.isEmpty()) {
                FieldInsnNode field = fields.stream()
                        .filter(each -> !declarations.loadsInBatches(each))
                        .findFirst()
                        .orElse(fields.getFirst());
                return lazy(field, declarations.loadsInBatches(field) ? Answer.NO : Answer.YES, callee);
            }
        }
        Answer single = declarations.mappings().loadsInBatches() ? Answer.NO : Answer.YES;
        return new Access(LAZY_ASSOCIATION, single, callee, ItemCall.ANY_ASSOCIATION, "");
    }

    private boolean getsAssociation(FieldInsnNode get) {
        return get.getOpcode() == Opcodes.GETFIELD
                && associations.computeIfAbsent(get.owner + "." + get.name, _ -> declarations.isAssociation(get));
    }

    private static Access lazy(FieldInsnNode field, Answer certain, String callee) {
        return new Access(LAZY_ASSOCIATION, certain, callee, field.name, "");
    }

    /** Adds what a site on the way to an access passes: the statement, the address or the verb. */
    Access refined(Access access, Site site, boolean innermost) {
        Access result = access;
        if (access.subject().isEmpty()) {
            String text = textAt(site, innermost);
            boolean isStatement =
                    access.kind() != REQUEST && (SqlKind.of(text) != SqlKind.UNKNOWN || Loops.matches(text, CALL));
            result = new Access(access.kind(), access.certain(), access.callee(), text, isStatement ? text : "");
        }
        if (access.certain().equals(Declarations.NO_VERB)) {
            return withVerb(result, site, innermost);
        }
        return switch (SqlKind.of(result.statement())) {
            case WRITE -> result.as(WRITE, Answer.YES);
            case QUERY -> result.certain().equals(NO_TEXT) ? result.as(QUERY, Answer.YES) : result;
            case UNKNOWN ->
                result.kind() == QUERY && Loops.matches(result.statement(), CALL) ? result.as(QUERY, NO_TEXT) : result;
        };
    }

    private String textAt(Site site, boolean innermost) {
        Stream<Object> statements = site.method().instructions().anyMatch(Reads::isStatementOrPath)
                ? sourcesOf(site, 0).filter(Reads::isStatementOrPath).flatMap(Reads::constantsOf)
                : Stream.empty();
        // an entity's class, or the name of a query
        Stream<Object> names =
                innermost ? loops.of(site.method()).flow.inputs(site.at()).flatMap(Reads::constantsOf) : Stream.empty();
        return Stream.concat(statements, names)
                .map(text -> Declarations.oneLine(text.toString().replace('\1', '?')))
                .findFirst()
                .orElse("");
    }

    private static boolean isStatementOrPath(AbstractInsnNode each) {
        return constantsOf(each)
                .anyMatch(text -> STATEMENT_OR_PATH.matcher(text.toString()).matches());
    }

    private static Stream<Object> constantsOf(AbstractInsnNode each) {
        Stream<Object> all = Stream.empty();
        if (each instanceof LdcInsnNode constant) {
            all = Stream.of(constant.cst);
        } else if (each instanceof InvokeDynamicInsnNode concat && concat.name.startsWith("makeConcat")) {
            all = Stream.of(concat.bsmArgs);
        }
        return all.filter(constant -> constant instanceof String || constant instanceof Type);
    }

    /**
     * Classifies a request as a read or a write by its HTTP verb. A connection gets its verb in a statement of its own,
     * so the method that sends it is searched as a whole.
     */
    private Access withVerb(Access request, Site site, boolean innermost) {
        Set<Boolean> reads = verbsIn(sourcesOf(site, 1));
        if (reads.isEmpty() && innermost) {
            reads = verbsIn(site.method().instructions());
        }
        return reads.size() != 1 ? request : request.as(reads.contains(true) ? REQUEST : WRITE, Answer.YES);
    }

    /** For each verb, whether it reads. */
    private static Set<Boolean> verbsIn(Stream<AbstractInsnNode> code) {
        return code.flatMap(each -> each instanceof FieldInsnNode field
                        ? Stream.of(field.owner + "#" + field.name)
                        : Stream.concat(
                                Target.of(each).map(Target::qualifiedName).stream(),
                                constantsOf(each).map(Object::toString)))
                .filter(VERB.asMatchPredicate())
                .map(verb -> verb.matches("(?i).*(get|head)(#<init>)?"))
                .collect(Collectors.toSet());
    }

    /**
     * What a site's operands were computed from, the nearest first, with the code of the given number of levels of its
     * helpers.
     */
    private Stream<AbstractInsnNode> sourcesOf(Site site, int levels) {
        Loops own = loops.of(site.method());
        return own.flow.sourcesOf(site.at()).stream()
                .sorted((one, other) -> own.flow.indexOf(other) - own.flow.indexOf(one))
                .flatMap(each ->
                        each.equals(site.at()) && !site.isFunction() ? Stream.of(each) : withHelpers(each, levels));
    }

    private Stream<AbstractInsnNode> withHelpers(AbstractInsnNode each, int levels) {
        Stream<Method> helpers = levels == 0
                ? Stream.empty()
                : Target.of(each).stream().flatMap(target -> loops.code().implementations(target).stream());
        return Stream.concat(
                Stream.of(each),
                helpers.flatMap(Method::instructions).flatMap(inner -> withHelpers(inner, levels - 1)));
    }

    /** The answer for a chain that starts in a loop. Other methods may return early, as from a cache. */
    static Answer of(CallChain chain) {
        Answer own = chain.access().certain();
        if (chain.unseen() == 0) {
            // without any verb, a client sends GET
            return own.equals(Declarations.NO_VERB) ? Answer.YES : own;
        }
        String family = chain.head().method().family();
        // Kotlin fills in default arguments in a method of its own
        boolean direct = chain.sites().stream()
                .map(site -> site.method().family())
                .allMatch(each -> each.equals(family) || each.endsWith("$default"));
        return direct || chain.unseen() == 1
                ? own
                : own.and(Answer.unknown("whether each item gets as far as this read"));
    }
}
