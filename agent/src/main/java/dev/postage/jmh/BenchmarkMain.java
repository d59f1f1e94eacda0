package dev.postage.jmh;

import java.io.PrintStream;
import java.lang.reflect.InvocationTargetException;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** Has JMH run one benchmark a given number of times, in single-shot mode and without forking. */
public final class BenchmarkMain {
    private static final String JMH = "org.openjdk.jmh.";
    private static final String PARAMETER = "param.";
    private static final String EXECUTOR = "jmh.executor";

    private final Class<?> builderType = Class.forName(JMH + "runner.options.OptionsBuilder");
    private final Object builder = builderType.getConstructor().newInstance();

    private BenchmarkMain() throws ReflectiveOperationException {}

    /**
     * Runs the benchmark and exits, with code 1 if it fails.
     *
     * @param arguments each is {@code KEY=VALUE}, with a URL-encoded value. {@code benchmark} is JMH's name for it, {@code n} the number
     *     of deliveries, {@code batch} the calls in each or 0 for single calls, and {@code param.NAME} a parameter
     */
    public static void main(String[] arguments) {
        try {
            configureJmh();
            new BenchmarkMain().run(settings(arguments));
        } catch (ReflectiveOperationException e) {
            Throwable reason = reason(e);
            reason.printStackTrace();
            // Postage quotes the last line
            System.err.println(reason.toString().replace('\n', ' '));
            System.exit(1);
        }
        // threads that the benchmark has left behind must not keep the JVM alive
        System.exit(0);
    }

    private static void configureJmh() {
        // both would be contacts with the outside world: a lock file, and a further JVM
        System.setProperty("jmh.ignoreLock", "true");
        System.setProperty("jmh.blackhole.autoDetect", "false");
        if (System.getProperty(EXECUTOR) == null) {
            System.setProperty(EXECUTOR, "CUSTOM");
            System.setProperty(EXECUTOR.concat(".class"), DirectExecutor.class.getName());
        }
    }

    private static Map<String, String> settings(String[] arguments) {
        Map<String, String> settings = new TreeMap<>();
        for (String argument : arguments) {
            String[] parts = argument.split("=", 2);
            settings.put(parts[0], URLDecoder.decode(parts[1], StandardCharsets.UTF_8));
        }
        return settings;
    }

    private void run(Map<String, String> settings) throws ReflectiveOperationException {
        select(settings);
        repeat(Integer.parseInt(settings.get("n")), Integer.parseInt(settings.get("batch")));
        Class<?> mode = Class.forName(JMH + "annotations.Mode");
        set("mode", mode, mode.getField("SingleShotTime").get(null));
        set("forks", int.class, 0);
        set("threads", int.class, 1);
        set("shouldFailOnError", boolean.class, true);
        // otherwise JMH loads the management classes to ask for them
        set("jvmArgs", String[].class, new String[0]);

        Class<?> runner = Class.forName(JMH + "runner.Runner");
        Object jmh = runner.getConstructor(
                        Class.forName(JMH + "runner.options.Options"),
                        Class.forName(JMH + "runner.format.OutputFormat"))
                .newInstance(builderType.getMethod("build").invoke(builder), silence());
        runner.getMethod("run").invoke(jmh);
    }

    private void select(Map<String, String> settings) throws ReflectiveOperationException {
        set(
                "include",
                String.class,
                "^".concat(Pattern.quote(settings.get("benchmark"))).concat("$"));
        for (Map.Entry<String, String> setting : settings.entrySet()) {
            if (setting.getKey().startsWith(PARAMETER)) {
                builderType
                        .getMethod("param", String.class, String[].class)
                        .invoke(builder, setting.getKey().substring(PARAMETER.length()), new String[] {
                            setting.getValue()
                        });
            }
        }
    }

    /**
     * Sets the number of iterations and their batch size. All batches but the last are warm-up iterations, because JMH
     * keeps the results of the others, which would look like a leak.
     */
    private void repeat(int deliveries, int batch) throws ReflectiveOperationException {
        set("warmupIterations", int.class, batch == 0 ? 0 : deliveries - 1);
        set("warmupBatchSize", int.class, Math.max(1, batch));
        set("measurementIterations", int.class, 1);
        set("measurementBatchSize", int.class, batch == 0 ? deliveries : batch);
    }

    private void set(String option, Class<?> type, Object value) throws ReflectiveOperationException {
        builderType.getMethod(option, type).invoke(builder, value);
    }

    private static Object silence() throws ReflectiveOperationException {
        Class<?> verbosity = Class.forName(JMH + "runner.options.VerboseMode");
        return Class.forName(JMH + "runner.format.OutputFormatFactory")
                .getMethod("createFormatInstance", PrintStream.class, verbosity)
                .invoke(null, System.out, verbosity.getField("SILENT").get(null));
    }

    /** Unwraps what the benchmark threw. JMH attaches it to an exception of its own, as a cause or a suppressed one. */
    private static Throwable reason(Throwable thrown) {
        boolean wraps = thrown instanceof InvocationTargetException
                || thrown instanceof ExceptionInInitializerError
                || thrown.getClass().getName().startsWith(JMH);
        if (wraps && thrown.getSuppressed().length > 0) {
            return reason(thrown.getSuppressed()[0]);
        }
        return wraps && thrown.getCause() != null ? reason(thrown.getCause()) : thrown;
    }
}
