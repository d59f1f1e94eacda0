package dev.postage.agent.startup;

import dev.postage.agent.heap.DiagnosticCommands;
import dev.postage.agent.instrument.ClassFilter;
import java.io.File;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.lang.instrument.Instrumentation;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;

/**
 * Keeps the optimising compiler away from the agent's own classes, in a JVM that the user starts. It would inline the
 * instrumented JDK into them, which takes far more processor time than the faster code saves in a test run.
 */
public final class AgentCompilation {
    private AgentCompilation() {}

    /**
     * Gives the JVM its compiler directives.
     *
     * @param out the counts file, next to which a file is briefly written: the JVM reads directives only from files
     */
    public static void limitToFirstCompiler(Instrumentation vm, Path out) {
        File file = new File(out.toString().concat(".directives"));
        if (file.exists()) {
            // it may not be the agent's
            return;
        }
        try {
            try (OutputStream text = new FileOutputStream(file)) {
                text.write(directives().getBytes(StandardCharsets.US_ASCII));
            }
            new DiagnosticCommands(vm).run("Compiler.directives_add \"" + file.getPath() + "\"");
        } catch (IOException | ReflectiveOperationException | RuntimeException | LinkageError e) {
            // this only costs time; the counts are the same
            return;
        } finally {
            var unused = file.delete();
        }
    }

    /** The first match wins. An excluded method would still be inlined, so that has to be ruled out as well. */
    private static String directives() {
        String totals = ClassFilter.AGENT + "collect/totals/";
        // these classes read thousands of counters for each request
        String readers = "{match: ['" + totals + "CostBuilder.*', '" + totals + "BufferReader.*'],"
                + " c2: {Exclude: false, inline: ['-java/util/*.*', '-*.lookUp*', '-*.add*', '-*.drain*', '-*.move*', '-*.read']}}";
        String boot =
                "{match: 'java/lang/Postage*.*', c2: {inline: ['-java/lang/ref/*.<init>', " + ownClasses("-") + "]}}";
        String others = "{match: [" + ownClasses("") + "], c2: {Exclude: true}}";
        return ("[" + readers + ", " + boot + ", " + others + "]").replace('\'', '"');
    }

    /**
     * A pattern for each of the agent's packages. One pattern for the root package would also match counted code in
     * other packages below it.
     */
    private static String ownClasses(String sign) {
        StringBuilder patterns = new StringBuilder();
        for (String name : ClassFilter.PACKAGES) {
            patterns.append(", '" + sign + ClassFilter.AGENT + name + "/*.*'");
        }
        return patterns.substring(2);
    }
}
