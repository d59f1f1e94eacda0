/** Programs that call native methods, copy arrays and create exceptions. */
package dev.postage.agent.natives;
