package dev.postage.report.baseline;

/**
 * The rules that apply to a suite's baseline. A file keeps the verdicts of the version that saved it.
 *
 * @param version the number in the file's header; 4 stands for the earlier versions too
 * @param mergeable whether the file is laid out for Git to merge, and can be renewed in part
 * @param countsHandedOver whether the entry of a test may include the work that it hands to other threads
 * @param hasWideLimits whether a strict gate checks the wide limits too
 * @param waivesStrayObjects whether a few more objects are waived after an edit that calls nothing
 * @param followsTests whether verdicts take renamed tests and changed test data into account
 * @param waivesOutliers whether the only test that grew among many unchanged ones is waived
 * @param requiresCheckedRows whether a run can miss a pass because its rows were edited or failing
 * @param judgedByMethods whether growth is attributed by what the changed methods cost, and not by statistics
 * @param judgesMainCode whether entries may leave out scaffolding, and set-up methods have entries
 * @param judgesContainers whether the containers of tests have entries
 * @param judgesRunTest whether JUnit 3 tests without an ordinary test method have entries
 */
public record SuiteFormat(
        int version,
        boolean mergeable,
        boolean countsHandedOver,
        boolean hasWideLimits,
        boolean waivesStrayObjects,
        boolean followsTests,
        boolean waivesOutliers,
        boolean requiresCheckedRows,
        boolean judgedByMethods,
        boolean judgesMainCode,
        boolean judgesContainers,
        boolean judgesRunTest) {
    static final SuiteFormat CURRENT = of(10);

    static SuiteFormat of(int version) {
        boolean since5 = version >= 5;
        boolean since6 = version >= 6;
        return new SuiteFormat(
                version,
                since5,
                since5,
                since5,
                since5,
                since6,
                since6,
                since6,
                version >= 8,
                version >= 9,
                version >= 10,
                version >= 10);
    }
}
