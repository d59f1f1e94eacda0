/**
 * Notices when a measured program has contact with the world outside its JVM, which decides what date it may see.
 *
 * <p>Instrumented code reports each {@link dev.postage.agent.contact.ContactEvent} before it takes effect. This code then runs on
 * the program's thread, uncounted. It must leave the program's objects as they are: a hash code or a string that it caches
 * in one of them would make the program's next use of that object cheaper.
 *
 * <p>May import: the JDK.
 */
package dev.postage.agent.contact;
