package dev.postage.agent.runtime;

import dev.postage.agent.boot.PostageProbes;
import dev.postage.agent.boot.PostageThread;
import dev.postage.agent.boot.PostageThreads;
import dev.postage.agent.instrument.ClassFilter;
import dev.postage.agent.instrument.classfile.ClassFileHeader;
import dev.postage.agent.instrument.jacoco.ProbeArray;
import dev.postage.agent.instrument.jacoco.ProbeMarker;
import java.lang.instrument.ClassFileTransformer;
import java.lang.instrument.IllegalClassFormatException;
import java.security.ProtectionDomain;

/**
 * Runs JaCoCo's transformer without counting it, and marks its probes. JaCoCo cannot retransform, so the JVM calls it
 * before this agent in either order, and begins each retransformation with the marked class.
 */
final class JacocoTransformer implements ClassFileTransformer {
    private static final ClassLoader OWN = JacocoTransformer.class.getClassLoader();

    private final ClassFileTransformer jacoco;

    private JacocoTransformer(ClassFileTransformer jacoco) {
        this.jacoco = jacoco;
    }

    /** Wraps JaCoCo's transformer, and returns any other transformer unchanged. */
    static Object around(Object transformer) {
        PostageThread state = PostageThreads.mute();
        try {
            return transformer.getClass().getName().replace('.', '/').startsWith(ClassFilter.JACOCO)
                    ? new JacocoTransformer((ClassFileTransformer) transformer)
                    : transformer;
        } finally {
            PostageThreads.unmute(state);
        }
    }

    @Override
    public byte[] transform(
            Module module,
            ClassLoader loader,
            String className,
            Class<?> redefined,
            ProtectionDomain domain,
            byte[] classFile)
            throws IllegalClassFormatException {
        PostageThread state = PostageThreads.mute();
        try {
            byte[] probed =
                    loader == OWN ? null : jacoco.transform(module, loader, className, redefined, domain, classFile);
            return probed == null ? null : marked(classFile, probed);
        } finally {
            PostageThreads.unmute(state);
        }
    }

    private static byte[] marked(byte[] original, byte[] probed) {
        try {
            ProbeArray array = new ProbeArray(probed);
            if (array.runtime.isEmpty()) {
                return probed;
            }
            byte[] marked = ProbeMarker.mark(original, probed, array.id);
            // JaCoCo's protocol: equals replaces the first argument with the array
            Object[] arguments = {array.id, ClassFileHeader.name(probed), array.length};
            var unused = Class.forName(array.runtime, true, null)
                    .getField("data")
                    .get(null)
                    .equals(arguments);
            PostageProbes.register(array.id, (boolean[]) arguments[0]);
            return marked;
        } catch (ReflectiveOperationException | RuntimeException e) {
            // for example if a method has no room for the markers. The coverage stays correct, but the probes are
            // counted
            return probed;
        }
    }
}
