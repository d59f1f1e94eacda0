package dev.postage.report.verdict;

import dev.postage.report.runs.Counts;

/**
 * How the cost of the JDK's classes differs from that in a baseline from another platform: another update or vendor of
 * the same Java release, another processor or another operating system. The program may have caused any part of it. The
 * estimate of time is left out.
 *
 * @param java the baseline's version
 * @param more the total increase in the JDK classes whose cost rose, over all messages
 * @param less the total decrease in the JDK classes whose cost fell, at least 0
 */
public record OtherBuild(String java, Counts more, Counts less) {}
