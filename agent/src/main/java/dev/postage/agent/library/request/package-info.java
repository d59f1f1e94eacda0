/**
 * What the agent knows about the frameworks that handle requests, one class for each. This code runs for every request, on the program's
 * threads, and must not use lambdas.
 */
package dev.postage.agent.library.request;
