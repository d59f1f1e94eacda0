package dev.postage.agent.startup;

import java.lang.invoke.LambdaMetafactory;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import jdk.internal.misc.Unsafe;

/**
 * Recreates the lambdas behind {@code Stream.findFirst} and {@code findAny}, so that they are counted. JVM startup uses
 * both before the agent runs, and static fields keep their lambdas, which are hidden classes and can't be
 * retransformed. Other early lambdas need no help: retransforming a class makes the JVM link its call sites again.
 */
public final class FindOpsLambdas {
    private static final Unsafe UNSAFE = Unsafe.getUnsafe();
    private static final String SINK = "java.util.stream.FindOps$FindSink$OfRef";

    private final MethodHandles.Lookup lookup;

    private FindOpsLambdas(MethodHandles.Lookup lookup) {
        this.lookup = lookup;
    }

    /** Replaces the lambdas if they exist yet. Hidden classes must already be instrumented as they are defined. */
    public static void recreate() throws ReflectiveOperationException {
        Class<?> sink = Class.forName(SINK, false, null);
        if (UNSAFE.shouldBeInitialized(sink)) {
            return;
        }
        FindOpsLambdas operations = new FindOpsLambdas(lookup().in(sink));
        Object present = operations.isPresent();
        Object maker = operations.makerOf(sink);
        for (Field field : sink.getDeclaredFields()) {
            if (Modifier.isStatic(field.getModifiers())) {
                replace(read(field), Predicate.class, present);
                replace(read(field), Supplier.class, maker);
            }
        }
    }

    /** Returns the JDK's trusted lookup, since only a lookup in the same module may create a class's lambdas. */
    private static MethodHandles.Lookup lookup() throws NoSuchFieldException {
        return (MethodHandles.Lookup) read(MethodHandles.Lookup.class.getDeclaredField("IMPL_LOOKUP"));
    }

    private static Object read(Field constant) {
        return UNSAFE.getReference(UNSAFE.staticFieldBase(constant), UNSAFE.staticFieldOffset(constant));
    }

    private Object isPresent() throws ReflectiveOperationException {
        MethodType called = MethodType.methodType(boolean.class);
        return lambda(
                Predicate.class,
                "test",
                MethodType.methodType(boolean.class, Object.class),
                lookup.findVirtual(Optional.class, "isPresent", called),
                MethodType.methodType(boolean.class, Optional.class));
    }

    private Object makerOf(Class<?> sink) throws ReflectiveOperationException {
        return lambda(
                Supplier.class,
                "get",
                MethodType.methodType(Object.class),
                lookup.findConstructor(sink, MethodType.methodType(void.class)),
                MethodType.methodType(sink));
    }

    /** Creates the object that a method reference in the lookup class would evaluate to. */
    private Object lambda(
            Class<?> type, String name, MethodType erased, MethodHandle implementation, MethodType instantiated)
            throws ReflectiveOperationException {
        try {
            return LambdaMetafactory.metafactory(
                            lookup, name, MethodType.methodType(type), erased, implementation, instantiated)
                    .getTarget()
                    .invoke();
        } catch (ReflectiveOperationException | RuntimeException | Error e) {
            throw e;
        } catch (Throwable e) {
            throw new ReflectiveOperationException("a lambda of " + SINK + " could not be recreated: " + e, e);
        }
    }

    private static void replace(Object operation, Class<?> type, Object lambda) {
        for (Field field : operation.getClass().getDeclaredFields()) {
            if (field.getType() == type) {
                UNSAFE.putReference(operation, UNSAFE.objectFieldOffset(field), lambda);
            }
        }
    }
}
