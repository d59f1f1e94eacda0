/** The tables, cells and column names that several sections share. */
package dev.postage.report.document.section.table;
