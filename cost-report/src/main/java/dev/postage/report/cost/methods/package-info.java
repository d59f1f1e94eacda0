/** What the methods of a project cost with their callees, on both sides of a change. */
package dev.postage.report.cost.methods;
