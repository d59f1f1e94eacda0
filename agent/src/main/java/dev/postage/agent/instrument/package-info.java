/**
 * Rewrites classes so that they count. A first pass scans each method, and a second adds the counting code, with one
 * small emitter for each thing that is counted or tracked. {@link dev.postage.agent.instrument.ClassInstrumenter} is
 * the entry point. Each subpackage may use those before it: {@code classfile}, {@code scan}, {@code clock}, {@code plan},
 * {@code jacoco}, {@code counting}, {@code metric}, {@code rewrite}, {@code lines}, {@code ahead}.
 *
 * <p>May import: {@code sites}, {@code contact}, {@code library}, the JDK and ASM. It refers to {@code boot} only by
 * name, in the calls that it emits.
 */
package dev.postage.agent.instrument;
