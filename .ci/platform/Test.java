package org.junit;

import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;

/** The agent recognises a test by the name of its annotation, so the check needs no JUnit. */
@Retention(RetentionPolicy.RUNTIME)
public @interface Test {}
