package dev.postage.agent.instrument.metric;

import dev.postage.agent.instrument.plan.CountingUnit;
import net.bytebuddy.jar.asm.ClassReader;

/**
 * A class that is about to be instrumented.
 *
 * @param name internal name with slashes
 * @param reader the class file
 * @param unit what the JVM counts; with {@link CountingUnit#OUTSIDE_INTRINSICS}, the bodies of intrinsics get no counting code
 */
public record ProbedClass(String name, ClassReader reader, CountingUnit unit) {}
