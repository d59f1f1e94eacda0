package dev.postage.report.verdict;

/**
 * A limit from the configuration that a limit on the command line overrides.
 *
 * @param replaced the configuration's limit
 * @param by the command line's limit on the same measure
 * @param loosened whether the new limit allows more
 */
public record ReplacedLimit(Limit replaced, Limit by, boolean loosened) {}
