package dev.postage.agent.threads;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/** What each call of a method costs on the calling thread. */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
public @interface Costs {
    /** For a method whose locks are the JDK's business, and differ between its releases. */
    int ANY = -1;

    long waits() default 0;

    long micros() default 0;

    long handoffs() default 0;

    long threads() default 0;

    long locks() default ANY;
}
