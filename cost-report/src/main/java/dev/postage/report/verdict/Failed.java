package dev.postage.report.verdict;

/**
 * A scenario that could not be measured.
 *
 * @param scenario its name
 * @param reason what went wrong and what to do next
 */
public record Failed(String scenario, String reason) implements ScenarioResult {}
