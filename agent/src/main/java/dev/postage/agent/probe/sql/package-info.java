/** Counts SQL statements and commits at the JDBC interfaces. */
package dev.postage.agent.probe.sql;
