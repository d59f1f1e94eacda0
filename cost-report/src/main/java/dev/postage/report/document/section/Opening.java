package dev.postage.report.document.section;

import dev.postage.report.document.layout.Text;

/**
 * The sentence that opens a report.
 *
 * @param sentence without a full stop
 * @param statesCoverage whether it already says how much of the change was checked
 */
record Opening(Text sentence, boolean statesCoverage) {
    /** An opening that does not state the coverage. */
    static Opening of(Text sentence) {
        return new Opening(sentence, false);
    }
}
