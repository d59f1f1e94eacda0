/**
 * The rule that finds handlers without knowing their framework: a handler is a method of the program's own code that library code calls
 * again and again outside any request. This code runs on the program's threads, and must not use lambdas.
 */
package dev.postage.agent.library.handler;
