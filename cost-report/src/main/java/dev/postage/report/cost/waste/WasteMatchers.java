package dev.postage.report.cost.waste;

import dev.postage.agent.counts.SourceSite;
import dev.postage.agent.library.Scaffolding;
import dev.postage.report.code.classes.LogArguments;
import dev.postage.report.code.loops.Loops;
import dev.postage.report.cost.methods.MethodCost;
import dev.postage.report.runs.Counts;
import dev.postage.report.runs.MethodKey;
import dev.postage.report.runs.SourceNames;
import dev.postage.report.runs.TimeEstimate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.objectweb.asm.tree.MethodNode;

/**
 * Matches each {@link WasteRule} against the calls of one tree. Counts are totals of all messages.
 *
 * <p>Only the common logging libraries are recognised, and no logger of the project. A log argument gets no advice if
 * other code uses it too, or if computing it may have a side effect.
 */
record WasteMatchers(List<OwnCall> calls, Counts total, long messages, Function<MethodKey, List<MethodNode>> code) {
    static final int MIN_REPEATS = 3;
    static final int TINY_BYTES = 128;

    /** An exception further down is the library's own business, which the caller can rarely avoid. */
    static final int MAX_THROW_DEPTH = 8;

    /** Dropping a {@code throw} changes a contract, which is only worthwhile if it takes 5 % of the time. */
    private static final int MIN_OWN_EXCEPTION_SHARE = 20;

    /** Checking the level takes a few dozen instructions, and logging even to a queue takes hundreds. */
    private static final int MAX_DISABLED_INSTRUCTIONS = 150;

    private static final Pattern THROWABLE = Pattern.compile(".*(Exception|Error|Throwable)");
    private static final Pattern FACTORY_SETTING = Pattern.compile(".*Factory#set.+");
    private static final Pattern BATCH = Pattern.compile(".*#(.*[bB]atch.*|flush|next)");
    static final Pattern LOGGING = Pattern.compile(
            ".*(Log(ger)?(Adapter)?|Log(gingEvent)?Builder)#(trace|debug|info|warn|fine|finer|finest|config|log)[fv]?");
    private static final Pattern FORMATTING =
            Pattern.compile("concat|StringBu(ild|ff)er#.*|String#(valueOf|format|formatted)");
    private static final Pattern RAW_IO =
            Pattern.compile("java\\.n?io\\..*#(read|write|print|append|flush|format|newLine)\\w*");

    private static final String BUFFER_OUTPUT = "If the data can wait, buffer it, and flush once.";
    private static final String BUFFER_INPUT = "If nothing else reads the stream, buffer it.";
    private static final List<StreamKind> STREAMS = List.of(
            new StreamKind("file.writes", "file.bytes.written", "file.syncs", "writes", BUFFER_OUTPUT),
            new StreamKind("socket.writes", "socket.bytes.written", "socket.roundtrips", "sends", BUFFER_OUTPUT),
            new StreamKind("file.reads", "file.bytes.read", "file.operations", "reads", BUFFER_INPUT));

    /**
     * The labels of the metrics that show unbuffered I/O, and the words for it.
     *
     * @param needed counts the operations that a buffer could not save, as each sync or reply needs its own
     */
    private record StreamKind(String operations, String bytes, String needed, String verb, String remedy) {}

    Stream<Occurrence> rebuiltObjects() {
        List<OwnCall> unclaimed = new ArrayList<>(calls);
        return Reusable.ALL.stream()
                .flatMap(kind ->
                        kind.builtBy(unclaimed, call -> CallInCode.at(code.apply(call.method()), call.site())));
    }

    Stream<Occurrence> exceptions() {
        return calls.stream()
                .filter(call -> call.inclusive().extra("exceptions.frames") > 0)
                .flatMap(call -> call.outermost(WasteMatchers::createsException).stream()
                        .filter(frame -> frame.depth() <= MAX_THROW_DEPTH)
                        .flatMap(frame -> exception(call.outsideConstructors(), frame).stream()));
    }

    static boolean createsException(OwnCall.Frame frame) {
        return frame.method().name().equals("<init>")
                && frame.inclusive().extra("exceptions.frames") > 0
                && THROWABLE.matcher(frame.method().className()).matches();
    }

    private Optional<Occurrence> exception(OwnCall call, OwnCall.Frame constructor) {
        boolean own = constructor.depth() == 1 && call.callee().endsWith("#<init>");
        if (own
                && MIN_OWN_EXCEPTION_SHARE * constructor.inclusive().extra(TimeEstimate.LABEL)
                        < total.extra(TimeEstimate.LABEL)) {
            return Optional.empty();
        }
        String type = own
                ? call.callee().replace("#<init>", "")
                : SourceNames.withoutPackage(constructor.method().className());
        return Optional.of(new Occurrence(
                call.place(),
                (own ? "creates a new " : "throws and catches ") + type,
                own ? "If no caller relies on it, return a value instead." : howToAvoid(call),
                constructor.inclusive().extra("exceptions"),
                constructor.inclusive()));
    }

    /** A factory offers no test for a setting other than trying it. */
    static String howToAvoid(OwnCall call) {
        return call.calls(FACTORY_SETTING)
                ? "If its settings never vary, configure the factory once for each thread."
                : "Test for this case first, and keep the catch.";
    }

    Stream<Occurrence> callsInLoops() {
        return calls.stream()
                .filter(call -> call.runs() >= MIN_REPEATS * messages && !call.calls(BATCH))
                .flatMap(call -> inLoop(call, "sql.statements", "runs SQL", "use one query or batch")
                        .or(() -> inLoop(call, "http.calls", "sends a request", "send one request for all items"))
                        .or(() -> inLoop(call, "socket.roundtrips", "waits for a peer", "batch or pipeline them"))
                        .stream());
    }

    private Optional<Occurrence> inLoop(OwnCall call, String metric, String problem, String remedy) {
        long times = Math.min(call.runs(), call.cost().extra(metric));
        // a call that only now and then reaches its peer is already batched or cached
        if (times < MIN_REPEATS * messages || MIN_REPEATS * times < call.runs()) {
            return Optional.empty();
        }
        return loopAround(call)
                .filter(loop -> !Loops.takesBatches(code.apply(loop.method()), MethodCost.lineAndCallee(loop.site())))
                .map(OwnCall::place)
                .map(loop -> new Occurrence(
                        loop,
                        call.place(),
                        problem + " in the loop around " + loop.file() + ":" + loop.line(),
                        "If the calls are independent, " + remedy + ".",
                        times,
                        call.cost()));
    }

    /** The innermost call on the path that runs at least twice for each invocation of its method. */
    private Optional<OwnCall> loopAround(OwnCall call) {
        for (OwnCall each = call; each != null; each = each.caller().orElse(null)) {
            long invocations =
                    Math.max(messages, each.caller().map(OwnCall::runs).orElse(0L));
            if (each.runs() >= 2 * invocations) {
                return Optional.of(each);
            }
        }
        return Optional.empty();
    }

    Stream<Occurrence> unusedLogMessages() {
        return disabledLogs().map(log -> {
            List<OwnCall> arguments = argumentsOf(log).toList();
            Counts cost = arguments.stream().map(WasteMatchers::withCallees).reduce(Counts.ZERO, Counts::plus);
            boolean formats = arguments.stream()
                    .allMatch(call ->
                            call.calls(FORMATTING) || 4 * withCallees(call).instructions() < cost.instructions());
            String problem = (formats ? "formats text" : "computes an argument") + " for a disabled logger";
            String remedy = formats
                    ? "Let the logger format it, or check the level first."
                    : "If that has no side effect, check the level first.";
            String overlap = cost.extra(MethodCost.IN_CALLEE) > 0 ? " That includes any saving in the callee." : "";
            return new Occurrence(log.place(), problem, remedy + overlap, log.runs(), cost);
        });
    }

    /** Leaves out the work that the advice on logging already saves. */
    WasteMatchers withoutLogArguments() {
        Set<OwnCall> saved = withCallsBelow(disabledLogs().flatMap(this::argumentsOf));
        return new WasteMatchers(
                calls.stream().filter(call -> !saved.contains(call)).toList(), total, messages, code);
    }

    private Set<OwnCall> withCallsBelow(Stream<OwnCall> outermost) {
        Set<OwnCall> all = Collections.newSetFromMap(new IdentityHashMap<>());
        outermost.forEach(all::add);
        calls.forEach(call -> call.caller().filter(all::contains).ifPresent(_ -> all.add(call)));
        return all;
    }

    private Stream<OwnCall> disabledLogs() {
        return calls.stream()
                .filter(log ->
                        log.calls(LOGGING) && withCallees(log).instructions() <= MAX_DISABLED_INSTRUCTIONS * log.runs())
                // any other logger may be that cheap even when it keeps the message, and so may the program's handler
                .filter(log -> Scaffolding.isLoggingLibrary(
                        log.site().callee().split("#", 2)[0].replace('.', '/')))
                .filter(log -> log.inclusive().instructions() == log.cost().instructions());
    }

    private Stream<OwnCall> argumentsOf(OwnCall log) {
        Set<SourceSite> sites =
                LogArguments.find(code.apply(log.method()), MethodCost.lineAndCallee(log.site())::equals, site -> site);
        return calls.stream()
                .filter(call -> call.parent() == log.parent() && call.method().equals(log.method()))
                .filter(call -> sites.contains(MethodCost.lineAndCallee(call.site())))
                .filter(call -> !changesState(call));
    }

    private boolean changesState(OwnCall argument) {
        return calls.stream()
                .filter(withCallsBelow(Stream.of(argument))::contains)
                .filter(call -> !call.equals(argument))
                .map(OwnCall::method)
                .distinct()
                .flatMap(callee -> code.apply(callee).stream())
                .anyMatch(LogArguments::changesState);
    }

    private static Counts withCallees(OwnCall call) {
        return call.inclusive().plus(new Counts(call.inclusive().extra(MethodCost.IN_CALLEE), 0, 0));
    }

    Stream<Occurrence> unbufferedIo() {
        return byInvocation(calls.stream()
                        .filter(call -> RAW_IO.matcher(call.site().callee()).matches()))
                .flatMap(invocation -> STREAMS.stream().flatMap(stream -> tiny(invocation, stream).stream()));
    }

    private Optional<Occurrence> tiny(List<OwnCall> invocation, StreamKind stream) {
        ToLongFunction<OwnCall> operations = call -> call.cost().extra(stream.operations);
        List<OwnCall> involved = invocation.stream()
                .filter(call -> operations.applyAsLong(call) > 0)
                .toList();
        Counts cost = involved.stream().map(OwnCall::cost).reduce(Counts.ZERO, Counts::plus);
        long times = cost.extra(stream.operations);
        long least = MIN_REPEATS * Math.max(messages, total.extra(stream.needed));
        if (involved.isEmpty() || times < least || cost.extra(stream.bytes) > TINY_BYTES * times) {
            return Optional.empty();
        }
        OwnCall busiest = Collections.max(involved, Comparator.comparingLong(operations));
        String problem = stream.verb + " a few bytes with a system call";
        return Optional.of(new Occurrence(busiest.place(), problem, stream.remedy, times, cost));
    }

    /** Groups the calls that one method makes on one call path. */
    private static Stream<List<OwnCall>> byInvocation(Stream<OwnCall> some) {
        return some
                .collect(Collectors.groupingBy(
                        call -> Map.entry(call.parent(), call.method()), LinkedHashMap::new, Collectors.toList()))
                .values()
                .stream();
    }
}
