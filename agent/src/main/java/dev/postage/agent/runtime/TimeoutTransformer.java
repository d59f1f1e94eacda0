package dev.postage.agent.runtime;

import dev.postage.agent.boot.PostageThread;
import dev.postage.agent.boot.PostageThreads;
import dev.postage.agent.library.LongerTimeouts;
import java.lang.instrument.ClassFileTransformer;
import java.security.ProtectionDomain;

/**
 * Implements the option {@code timeouts}. It must come after the {@link CountingTransformer}, so that the instructions it adds
 * are neither counted nor cached. If it throws, the JVM keeps the class as it was.
 */
public final class TimeoutTransformer implements ClassFileTransformer {
    private final LongerTimeouts timeouts = new LongerTimeouts();

    @Override
    public byte[] transform(
            Module module,
            ClassLoader loader,
            String className,
            Class<?> redefined,
            ProtectionDomain domain,
            byte[] classFile) {
        if (loader == null || className == null) {
            return null;
        }
        PostageThread state = PostageThreads.mute();
        try {
            byte[] patched = timeouts.patch(className, classFile);
            return patched == classFile ? null : patched;
        } finally {
            PostageThreads.unmute(state);
        }
    }
}
