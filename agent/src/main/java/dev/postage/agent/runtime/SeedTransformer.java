package dev.postage.agent.runtime;

import dev.postage.agent.boot.PostageThread;
import dev.postage.agent.boot.PostageThreads;
import dev.postage.agent.library.SeedVisitor;
import java.lang.instrument.ClassFileTransformer;
import java.security.ProtectionDomain;

/**
 * Implements the option {@code seeds}. It runs after the {@link CountingTransformer}, so its changes are not cached.
 */
public final class SeedTransformer implements ClassFileTransformer {
    @Override
    public byte[] transform(
            ClassLoader loader, String className, Class<?> redefined, ProtectionDomain domain, byte[] classFile) {
        PostageThread state = PostageThreads.mute();
        try {
            return className != null && SeedVisitor.concerns(className) ? SeedVisitor.patch(classFile) : null;
        } finally {
            PostageThreads.unmute(state);
        }
    }
}
