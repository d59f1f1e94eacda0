/** Programs that use sockets and files in every way that the agent counts. */
package dev.postage.agent.io;
