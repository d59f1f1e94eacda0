/** A program with a known number of SQL statements, for child JVMs. */
package dev.postage.agent.jdbc;
