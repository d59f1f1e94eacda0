package dev.postage.agent.probe.sql;

import dev.postage.agent.boot.PostageSql;
import dev.postage.agent.instrument.metric.MetricEmitter;
import dev.postage.agent.instrument.metric.Probe;
import dev.postage.agent.instrument.metric.ProbedClass;
import dev.postage.agent.library.SqlClients;
import dev.postage.agent.sites.BuiltInMetric;
import java.util.Optional;
import jdk.internal.misc.Unsafe;
import net.bytebuddy.jar.asm.ClassReader;

/**
 * Counts SQL statements, rows and commits at the JDBC interfaces.
 *
 * <p>A batch is one statement, listed under its first command, and an empty batch is none. A failed call, a call to a
 * mock and a pool's test query count too, but {@code isValid}, {@code rollback} and savepoints do not. A wrapper that
 * delegates to another thread may be counted twice. Rows leave out generated keys, and calls through a driver's own
 * classes or reflection. XA commits that bypass {@code Connection.commit} are missed.
 */
public final class SqlProbe implements Probe {
    private static final int CONSTANT_CLASS = 7;

    private final char[] jdbcPackage = "java/sql/".toCharArray();
    private final JdbcEmitter emitter = new JdbcEmitter();

    /** Initialises the run-time classes, which the program would otherwise do with its first statement. */
    public SqlProbe() {
        PostageSql.initialize();
    }

    @Override
    public Optional<MetricEmitter> emitterFor(ProbedClass type) {
        return mentionsJdbc(type.reader()) ? Optional.of(emitter) : Optional.empty();
    }

    /** Callers of JDBC name its interfaces. Implementations name them too, or at least {@code SQLException}. */
    private boolean mentionsJdbc(ClassReader reader) {
        for (int i = 1; i < reader.getItemCount(); i++) {
            int offset = reader.getItem(i);
            // the entry after a long or double has no offset
            if (offset > 0
                    && reader.readByte(offset - 1) == CONSTANT_CLASS
                    && isInJdbcPackage(reader, reader.getItem(reader.readUnsignedShort(offset)))) {
                return true;
            }
        }
        return false;
    }

    /** Compares the bytes of a UTF-8 constant, because decoding the names of all classes would be slow. */
    private boolean isInJdbcPackage(ClassReader reader, int offset) {
        boolean matches = reader.readUnsignedShort(offset) > jdbcPackage.length;
        for (int i = 0; matches && i < jdbcPackage.length; i++) {
            matches = reader.readByte(offset + 2 + i) == jdbcPackage[i];
        }
        return matches;
    }

    @Override
    public String problem(BuiltInMetric metric, Class<?>[] loadedClasses) {
        if (!metric.label().startsWith("sql.")) {
            return "";
        }
        for (Class<?> type : loadedClasses) {
            Optional<String> client = SqlClients.usedThrough(type.getName());
            if (client.isPresent() && mayHaveInstances(type, loadedClasses)) {
                return "The program uses " + client.get() + ", and SQL is counted only for JDBC drivers.";
            }
        }
        return "";
    }

    /**
     * Whether a loaded class of this type has been initialised. Frameworks load the classes of whatever is on the class
     * path, but only using a class initialises it.
     */
    private static boolean mayHaveInstances(Class<?> type, Class<?>[] loadedClasses) {
        for (Class<?> loaded : loadedClasses) {
            if (type.isAssignableFrom(loaded)
                    && !loaded.isInterface()
                    && !Unsafe.getUnsafe().shouldBeInitialized(loaded)) {
                return true;
            }
        }
        return false;
    }
}
