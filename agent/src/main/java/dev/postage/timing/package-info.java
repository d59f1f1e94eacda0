/**
 * The probe of a JVM that is timed instead of counted. The command line copies it into a jar of its own, so it uses
 * only the JDK.
 */
package dev.postage.timing;
