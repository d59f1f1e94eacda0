/**
 * The main class of a measured JVM that runs a JMH benchmark. It is part of the program, not of the agent: the application class loader
 * finds it in the agent's jar. It uses only the JDK, and reaches the project's own copy of JMH by reflection.
 */
package dev.postage.jmh;
