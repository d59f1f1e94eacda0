/**
 * {@link dev.postage.junit.MessageCost} and its JUnit extension. The extension describes a test to the {@code postage} command,
 * which measures and judges it in other JVMs. Uses only JUnit and the JDK.
 */
package dev.postage.junit;
