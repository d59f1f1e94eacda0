package dev.postage.junit;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.TestTemplate;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Marks a test whose body handles one message, and fails it if that costs more than its limits allow.
 *
 * <p>It replaces {@code @Test}. Together with {@code @ParameterizedTest}, or in a {@code @ParameterizedClass}, each set of arguments
 * has its own cost. The test first runs once like any other. Then it runs once per message in a separate JVM, with its whole life
 * cycle and its extensions. Only the body is counted there, or what {@link #inside} or {@link #requests} names. The
 * numbers do not depend on the machine's speed or load, but they do depend on the JDK and the compiler.
 *
 * <p>The display name of a set of arguments identifies it in the baseline, so values can be added and reordered. Use
 * {@code Named.of} for arguments that have no stable name. With Spring Boot, every message gets fresh mocks and, with
 * {@code @Transactional}, its own transaction.
 *
 * <p>A limit is a number, such as {@code "12"}, or growth against the baseline, such as {@code "+2%"}. Every test
 * also has the default limits of its baseline: 5 % more instructions unless the estimated time clearly
 * fell, 25 % more estimated time, no more objects, and
 * hardly more allocated bytes, retained memory, I/O, SQL statements or waiting. Its own limit on a metric's growth replaces the default.
 * Baselines are saved in {@code src/test/postage}, one file for each class; commit them.
 */
@Documented
@Target({ElementType.METHOD, ElementType.ANNOTATION_TYPE})
@Retention(RetentionPolicy.RUNTIME)
@TestTemplate
@ExtendWith(MessageCostExtension.class)
public @interface MessageCost {

    /** How many objects and arrays a message may allocate. */
    String objects() default "";

    /** How many bytes it may allocate. */
    String bytes() default "";

    /** How many bytecode instructions it may execute. */
    String instructions() default "";

    /**
     * Further limits, written as on the command line but without a scenario, on any metric: {@code "sql.statements<=3"},
     * {@code "socket.writes<=+0%"}, {@code "time<=2us"} or {@code "retained.bytes<=0"}. {@code "calls(com.acme.Prices#lookUp)<=1"} limits how
     * often a message calls a method; a nested class is written with {@code $}, and a constructor as {@code <init>}. {@code
     * "cold.instructions<=2000000"} limits the first message, which loads classes.
     */
    String[] limits() default {};

    /**
     * Count only these methods and what they call, on any thread. Each is written as {@code package.Class#method}. The default is
     * the test's body.
     *
     * <p>Kotlin functions are named as in the source, and may suspend: {@code shop.Till#add} also matches a function of
     * the companion object or of {@code Till.kt}.
     */
    String[] inside() default {};

    /**
     * For a test that calls a server in its own JVM: count the server's side of these requests, with the work that they hand over,
     * instead of the test's body. Each is an endpoint such as {@code "GET /orders/{id}"} or a listener such as
     * {@code "com.acme.Shipping.onOrder"}, and may contain {@code *}. So {@code "*"} counts all endpoints, listeners and scheduled
     * jobs. It cannot be combined with {@link #inside}.
     *
     * <p>A route matches only its successful requests; the others are named like {@code "GET /orders/{id} (failed)"}.
     * The test has the default limits of an endpoint, and its retained memory covers the whole JVM, including the
     * client. It always needs a JVM of its own.
     */
    String[] requests() default {};

    /** How many messages the cost is averaged over: a power of ten from 10 to 100,000. The test runs twice as often. */
    int messages() default 100;

    /**
     * At least four sizes of a message, such as {@code {10, 20, 40, 80}}, to find out how its cost grows. A limit can then name a
     * class, as in {@code instructions = "linear"}, and the default limits allow no worse class than the baseline's. Other limits
     * apply to the largest size.
     *
     * <p>The test receives the size in its last {@code int} or {@code long} parameter that has no annotation. So can a {@code
     * BeforeEach} method, which is not counted and is therefore the place to build the input. The ordinary run gets the largest size.
     *
     * <p>Only tests with sizes can use such a method, so give them a class of their own. A parameterized test declares
     * the size after its own arguments. Each size needs at least one JVM.
     */
    int[] sizes() default {};

    /** A size at which to predict the cost from the measured {@link #sizes}; 0 for none. */
    int predict() default 0;

    /** Whether the test needs the machine's clock, for example to call a service that refuses old dates. */
    boolean realClock() default false;
}
