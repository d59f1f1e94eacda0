/**
 * Everything the agent knows about particular libraries, in one class per library. The rest of the agent asks {@link
 * dev.postage.agent.library.Libraries} and names none of them.
 *
 * <p>To support another library, implement {@code Library}, add the class to {@code Libraries.ALL}, and give {@code
 * LibrariesTest} the library's jar. Libraries are recognised by name, because the agent can't load their classes.
 *
 * <p>Libraries that only affect a metric are listed in {@code NativeIo}, {@code SqlClients}, {@code HttpClients},
 * {@code JniLibraries}, {@code EventLoops} and {@code SerialExecutors}.
 *
 * <p>May import: the JDK and ASM.
 */
package dev.postage.agent.library;
