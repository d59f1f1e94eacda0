package dev.postage.agent.startup;

import dev.postage.agent.boot.PostageThreadSeeds;
import java.lang.reflect.Field;
import java.security.SecureRandom;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;
import jdk.internal.misc.Unsafe;

/**
 * Gives a JVM random numbers of its own if it runs with {@code -Djava.util.secureRandomSeed=true}. The JDK then seeds most
 * generators from {@code SecureRandom}, which Postage leaves alone. This class covers {@code new Random()} and the seeds that
 * Postage derives from thread names.
 */
public final class FreshSeeds {
    private FreshSeeds() {}

    public static void applyIfAsked() throws NoSuchFieldException {
        if (Boolean.getBoolean("java.util.secureRandomSeed")) {
            PostageThreadSeeds.freshSeeds = true;
            long seed = new SecureRandom().nextLong() | 1;
            Unsafe unsafe = Unsafe.getUnsafe();
            Field field = Random.class.getDeclaredField("seedUniquifier");
            ((AtomicLong) unsafe.getReference(unsafe.staticFieldBase(field), unsafe.staticFieldOffset(field)))
                    .set(seed);
        }
    }
}
