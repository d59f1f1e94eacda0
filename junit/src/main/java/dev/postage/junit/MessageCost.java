package dev.postage.junit;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.TestTemplate;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * A test whose body handles one message, and that fails when this costs more than it may.
 *
 * <p>It replaces {@code @Test}. Together with {@code @ParameterizedTest}, or in a {@code @ParameterizedClass}, each set of arguments
 * has its own cost. The test runs once as any other. Then its class runs again in a JVM of its own, with its
 * whole life cycle and its extensions, as often as messages are wanted, and there only the body is counted, or what it calls of
 * {@link #inside}. The numbers are the same on every machine.
 *
 * <p>A limit is a number, such as {@code "12"}, or growth against the recorded cost, such as {@code "+2%"}. Where one is on growth, or
 * there is none at all, a message may cost 5 % more instructions than recorded and no object more, unless a limit says otherwise. What is
 * recorded lies in {@code src/test/postage}, a file for each class, made to be committed.
 */
@Documented
@Target({ElementType.METHOD, ElementType.ANNOTATION_TYPE})
@Retention(RetentionPolicy.RUNTIME)
@TestTemplate
@ExtendWith(MessageCostExtension.class)
public @interface MessageCost {

    /** How many objects and arrays a message may make. */
    String objects() default "";

    /** How many bytes it may allocate. */
    String bytes() default "";

    /** How many bytecode instructions it may execute. */
    String instructions() default "";

    /**
     * Further limits, as {@code postage} has them on its command line: {@code "cold.instructions<=2000000"} is one on the first message,
     * which loads classes.
     */
    String[] limits() default {};

    /**
     * Methods below which alone is counted, as {@code package.Class#method}, on whatever thread they run. Without one it is the test's
     * body.
     */
    String[] inside() default {};

    /** Whether the tasks count too that these methods hand to executors and new threads. */
    boolean follow() default false;

    /** For how many messages the cost is taken, a power of ten from 10 to 100,000; twice as many are handled. */
    int messages() default 100;

    /** Whether the test needs the machine's clock, such as one that asks a service which refuses old dates. */
    boolean realClock() default false;
}
