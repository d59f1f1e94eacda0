package dev.postage.report.verdict;

import dev.postage.report.cost.code.CodeChange;
import java.util.List;

/**
 * A change in the code, with the tests whose growth it best explains.
 *
 * @param tests each breaks a limit on growth, and is listed under no other cause; the largest growth first
 * @param alternatives other changes that all of these tests ran, the likeliest first
 */
public record GrowthCause(CodeChange change, List<JudgedTest> tests, List<CodeChange> alternatives) {}
