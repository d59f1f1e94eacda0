package dev.postage.report.document.format;

/**
 * A link from the report to a flame graph.
 *
 * @param scenario the name of the scenario that the graph belongs to
 * @param title the text of the link
 * @param address a URL relative to the report
 */
public record FlameLink(String scenario, String title, String address) {}
