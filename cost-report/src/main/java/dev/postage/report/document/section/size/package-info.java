/** The sections on how a cost grows with the size of a message. */
package dev.postage.report.document.section.size;
