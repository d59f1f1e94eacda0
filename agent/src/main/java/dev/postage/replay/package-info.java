/** The main class of a JVM that replays recorded messages. It uses only the JDK. */
package dev.postage.replay;
