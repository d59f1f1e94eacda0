/**
 * The second pass: method visitors that copy a method and add the emitters' code.
 */
package dev.postage.agent.instrument.rewrite;
