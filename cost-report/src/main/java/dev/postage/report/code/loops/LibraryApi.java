package dev.postage.report.code.loops;

import dev.postage.report.code.classes.MainCode;
import dev.postage.report.code.classes.MainCode.Target;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.objectweb.asm.Type;

/** Looks up the methods and annotations of libraries in {@code library-api.txt}. Thread-safe. */
final class LibraryApi {
    static final List<Row> ROWS = read();

    private static final Map<String, List<Row>> BY_TYPE = new ConcurrentHashMap<>();

    /** What a member does. Among the annotations of one method, the earliest of these counts. */
    enum Effect {
        WRITE,
        /** Handles many items at once, which is the remedy. */
        BATCH,
        /** Runs a statement or procedure that may read or write. */
        STATEMENT,
        QUERY,
        /** Queries by a key, unless the persistence context has the entity. */
        LOOK_UP,
        /** Sends a request that reads. */
        GET,
        /** Sends a request whose verb is up to the code around it. */
        REQUEST,
        /** Maps a field that JPA may load on demand. */
        ASSOCIATION,
        /** Runs its function for each element or row. */
        EACH,
        /** Takes one row of a result, or loads an association for one owner. */
        SINGLE,
        NOTHING
    }

    /** Its types and members are written as in the table. */
    record Row(List<String> types, Effect effect, List<String> members) {}

    private LibraryApi() {}

    /** What a call does, apart from running a function; empty if the table does not know. */
    static Optional<Effect> effectOf(MainCode code, Target call) {
        return effectsOf(code, call).filter(effect -> effect != Effect.EACH).findFirst();
    }

    /** Whether a call runs its function for each element or row. */
    static boolean iterates(MainCode code, Target call) {
        return effectsOf(code, call)
                .takeWhile(effect -> effect != Effect.NOTHING)
                .anyMatch(Effect.EACH::equals);
    }

    private static Stream<Effect> effectsOf(MainCode code, Target call) {
        List<String> parameters = Stream.of(Type.getArgumentTypes(call.descriptor()))
                .map(type -> type.getClassName().substring(type.getClassName().lastIndexOf('.') + 1))
                .toList();
        return code.index().ancestorsOf(call.owner()).stream()
                .flatMap(type -> effectsOf(type, call.name(), parameters.isEmpty() ? List.of("") : parameters));
    }

    /**
     * The effects of all rows that list a member, in the order of the rows.
     *
     * @param details the types of its parameters, or its elements as {@code name=value}
     */
    static Stream<Effect> effectsOf(String type, String member, List<String> details) {
        List<String> names = new ArrayList<>(List.of(member));
        details.forEach(detail -> names.add(member + "(" + detail + ")"));
        return BY_TYPE.computeIfAbsent(type, LibraryApi::rowsOf).stream()
                .filter(row -> names.stream().anyMatch(name -> matches(row.members, name)))
                .map(Row::effect);
    }

    private static List<Row> rowsOf(String type) {
        return ROWS.stream().filter(row -> matches(row.types, type)).toList();
    }

    static boolean matches(List<String> globs, String name) {
        return globs.stream()
                .anyMatch(glob -> glob.contains("*")
                        ? Loops.matches(name, "(?s)\\Q" + glob.replace("*", "\\E.*\\Q") + "\\E")
                        : glob.equals(name));
    }

    /** Code that reads or writes data has one of these texts in its class files. */
    static List<String> packages() {
        return ROWS.stream()
                .filter(row -> row.effect.compareTo(Effect.EACH) < 0)
                .flatMap(row -> row.types.stream())
                .map(type -> type.replaceFirst("(/[A-Z*].*)?$", "/"))
                .distinct()
                .toList();
    }

    private static List<Row> read() {
        try (InputStream in = LibraryApi.class.getResourceAsStream("library-api.txt")) {
            return parse(new String(in.readAllBytes(), StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static List<Row> parse(String table) {
        List<Row> rows = new ArrayList<>();
        List<String> types = new ArrayList<>();
        for (String line :
                table.lines().filter(each -> !each.strip().startsWith("#")).toList()) {
            List<String> words = List.of(line.strip().split(" +", 0));
            if (line.isBlank()) {
                types.clear();
            } else if (line.startsWith(" ")) {
                Effect effect =
                        Effect.valueOf(words.getFirst().replace('-', '_').toUpperCase(Locale.ROOT));
                rows.add(new Row(List.copyOf(types), effect, words.subList(1, words.size())));
            } else {
                types.addAll(words);
            }
        }
        return List.copyOf(rows);
    }
}
