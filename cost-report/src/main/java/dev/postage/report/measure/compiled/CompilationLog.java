package dev.postage.report.measure.compiled;

import dev.postage.report.runs.CompiledCode.Reason;
import dev.postage.report.runs.CompiledCode.Refusal;
import dev.postage.report.runs.MethodKey;
import java.io.Reader;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;

/**
 * Reads the refusals to inline from the file that HotSpot writes with {@code -XX:+LogCompilation}. It keeps three reasons,
 * in optimised code that was still in use at exit. All others come and go with harmless edits.
 */
final class CompilationLog {
    private static final String OPTIMISING = "c2";

    /** The compiler inlines a receiver with this share of the calls, however many others there are. */
    private static final int MAJOR_RECEIVER_PERCENT = 90;

    private final XMLStreamReader xml;
    private final Predicate<MethodKey> isOwn;
    private final Set<String> tasksInUse = new HashSet<>();
    private final Set<Refusal> refusals = new TreeSet<>();

    // a task numbers its classes and methods afresh
    private final Map<String, String> classes = new HashMap<>();
    private final Map<String, MethodKey> methods = new HashMap<>();

    /** The methods that the compiler is inside of, the innermost first. */
    private final Deque<MethodKey> callers = new ArrayDeque<>();

    private boolean inUse;
    private Optional<MethodKey> callee = Optional.empty();
    private boolean manyReceivers;

    private CompilationLog(XMLStreamReader xml, Predicate<MethodKey> isOwn) {
        this.xml = xml;
        this.isOwn = isOwn;
    }

    /**
     * The refusals that concern some methods.
     *
     * @param isOwn gets keys without a descriptor
     * @throws XMLStreamException if the log is incomplete
     */
    static Set<Refusal> refusals(Reader log, Predicate<MethodKey> isOwn) throws XMLStreamException {
        XMLInputFactory factory = XMLInputFactory.newDefaultFactory();
        factory.setProperty(XMLInputFactory.SUPPORT_DTD, false);
        // each <init> has two entities, of which the parser would allow only 100,000
        factory.setProperty("jdk.xml.maxGeneralEntitySizeLimit", 0);
        factory.setProperty("jdk.xml.totalEntitySizeLimit", 0);
        CompilationLog reader = new CompilationLog(factory.createXMLStreamReader(log), isOwn);
        while (reader.xml.hasNext()) {
            reader.next();
        }
        return reader.refusals;
    }

    /** The events of all tasks precede the details of the first. */
    private void next() throws XMLStreamException {
        xml.next();
        if (xml.isEndElement() && inUse && xml.getLocalName().equals("parse")) {
            callers.poll();
        }
        if (!xml.isStartElement()) {
            return;
        }
        switch (xml.getLocalName()) {
            case "nmethod" -> {
                if (attribute("compiler").equalsIgnoreCase(OPTIMISING)) {
                    tasksInUse.add(attribute("compile_id"));
                }
            }
            case "make_not_entrant" -> tasksInUse.remove(attribute("compile_id"));
            case "task" -> beginTask();
            default -> {
                if (inUse) {
                    detail();
                }
            }
        }
    }

    private void beginTask() {
        inUse = tasksInUse.contains(attribute("compile_id"));
        callers.clear();
        callee = Optional.empty();
    }

    private void detail() {
        switch (xml.getLocalName()) {
            case "klass" -> classes.put(attribute("id"), attribute("name").replace('/', '.'));
            case "method" ->
                methods.put(
                        attribute("id"),
                        MethodKey.normalised(classes.getOrDefault(attribute("holder"), ""), attribute("name"), ""));
            case "parse" -> callers.push(methods.getOrDefault(attribute("method"), new MethodKey("?.?", "", "")));
            case "call" -> {
                callee = Optional.ofNullable(methods.get(attribute("method")));
                manyReceivers = hasManyReceivers();
            }
            case "inline_fail" -> callee.flatMap(this::refusal).ifPresent(refusals::add);
            default -> {}
        }
    }

    /** The profile has room for two types of receiver, and counts the calls of any other in the total alone. */
    private boolean hasManyReceivers() {
        long first = number("receiver_count");
        long second = number("receiver2_count");
        long all = number("count");
        return second > 0 && all > first + second && 100 * first < MAJOR_RECEIVER_PERCENT * all;
    }

    private Optional<Refusal> refusal(MethodKey called) {
        return switch (attribute("reason")) {
            case "hot method too big" -> Optional.of(called).filter(isOwn).map(Refusal::tooLong);
            case "virtual call" ->
                Optional.ofNullable(callers.peek())
                        .filter(caller -> manyReceivers && isOwn.test(caller))
                        .map(caller -> new Refusal(Reason.MEGAMORPHIC, Refusal.nameOf(caller), Refusal.nameOf(called)));
            case "receiver not constant", "member_name not constant" ->
                callers.stream()
                        .dropWhile(caller -> caller.className().startsWith("java.lang.invoke."))
                        .findFirst()
                        .filter(isOwn)
                        .map(caller -> new Refusal(Reason.NOT_CONSTANT, Refusal.nameOf(caller), ""));
            default -> Optional.empty();
        };
    }

    private long number(String name) {
        return attribute(name).isEmpty() ? 0 : Long.parseLong(attribute(name));
    }

    private String attribute(String name) {
        return Objects.requireNonNullElse(xml.getAttributeValue(null, name), "");
    }
}
