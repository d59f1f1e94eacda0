package dev.postage.agent.probe.vm;

import dev.postage.agent.instrument.classfile.DeclaredMethods;
import dev.postage.agent.instrument.metric.MetricEmitter;
import dev.postage.agent.instrument.metric.Probe;
import dev.postage.agent.instrument.metric.ProbedClass;
import dev.postage.agent.library.JdkRelease;
import dev.postage.agent.sites.BuiltInMetric;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import net.bytebuddy.jar.asm.ClassReader;

/**
 * Withholds a metric if an untested JDK lacks a method that it is counted at, because the metric would look unchanged.
 * A method is written as {@code java/lang/Thread#start0}, optionally followed by its descriptor.
 *
 * @param release the release of the running JDK
 * @param usesFormulas whether this JVM counts with the {@link IntrinsicFormulas}
 */
public record JdkMethodCheck(int release, boolean usesFormulas) implements Probe {
    @Override
    public Optional<MetricEmitter> emitterFor(ProbedClass type) {
        return Optional.empty();
    }

    @Override
    public String problem(BuiltInMetric metric, Class<?>[] loadedClasses) {
        if (release <= JdkRelease.NEWEST_TESTED) {
            return "";
        }
        for (List<String> alternatives : required(metric)) {
            if (!hasAny(alternatives)) {
                return "Java " + release + " lacks a method that Postage relies on, "
                        + alternatives.get(alternatives.size() - 1).replace('/', '.')
                        + ". Update Postage, or use Java " + JdkRelease.NEWEST_TESTED + ".";
            }
        }
        return "";
    }

    /** The metric needs one method of each inner list. */
    List<List<String>> required(BuiltInMetric metric) {
        boolean byFormulas = usesFormulas && metric == BuiltInMetric.BYTES_PROCESSED;
        List<List<String>> required = byFormulas ? new IntrinsicFormulas(release).required : new ArrayList<>();
        String table = new String(read(JdkMethodCheck.class, "probed-methods.txt"), StandardCharsets.US_ASCII);
        for (String line : table.split("\n", -1)) {
            String[] words = line.trim().split(" ", -1);
            for (int i = 2; i < words.length && metric.label().startsWith(words[0]); i++) {
                required.add(List.of(words[1] + "#" + words[i]));
            }
        }
        return required;
    }

    private static boolean hasAny(List<String> methods) {
        for (String method : methods) {
            byte[] classFile = read(Object.class, "/" + method.substring(0, method.indexOf('#')) + ".class");
            if (classFile.length > 0 && declares(classFile, method)) {
                return true;
            }
        }
        return false;
    }

    static boolean declares(byte[] classFile, String method) {
        int descriptor = method.contains("(") ? method.indexOf('(') : method.length();
        return new DeclaredMethods(new ClassReader(classFile))
                .declares(method.substring(method.indexOf('#') + 1, descriptor), method.substring(descriptor));
    }

    /** Empty if the module of the class has no such resource. */
    private static byte[] read(Class<?> type, String resource) {
        try (InputStream in = type.getResourceAsStream(resource)) {
            return in == null ? new byte[0] : in.readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
