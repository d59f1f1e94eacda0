/**
 * Removes sources of nondeterminism, so that a program has the same counts in every JVM: seeds and salts, the hash
 * codes of classes, the order of reflected methods, and races over class initialisation. It is active only with
 * {@code pin=on}, which Postage sets in the JVMs that it starts.
 *
 * <p>A seed is fixed by replacing one instruction that runs no bytecode (a static field read or a call of a native
 * clock) with one that pushes a constant. The counts are therefore those of a real run in which the clock happened to
 * show that value. {@code ConstantPatches} lists the places, and the fingerprint names them under {@code pinned}.
 *
 * <p>Not fixed are values that must differ between runs ({@code SecureRandom}, and so UUIDs), process IDs, port numbers
 * and thread scheduling. The report names the methods whose counts vary because of them. The program's own clock reads
 * are handled by {@code boot.PostageClock}.
 *
 * <p>May import: {@code library}, the JDK with its internal {@code Unsafe}, and ASM.
 */
package dev.postage.agent.determinism;
