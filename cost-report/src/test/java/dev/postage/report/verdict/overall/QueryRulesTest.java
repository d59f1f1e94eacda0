package dev.postage.report.verdict.overall;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.code.loops.Answer;
import dev.postage.report.verdict.overall.QueryRules.LoopChange;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class QueryRulesTest {
    @ParameterizedTest
    @CsvSource({
        "yes, yes, yes",
        "yes, no, no",
        "no, yes, no",
        "yes, whether it is new, whether it is new",
        "whether it reads, yes, whether it reads",
        "whether it reads, no, no",
        "whether it reads, whether it is new, no"
    })
    void failsOnlyWhatIsCertainAndNamesALoneDoubt(String repeatedRead, String isNew, String expected) {
        LoopChange change = new LoopChange(answer(repeatedRead), answer(isNew), /* guessed= */ false);

        assertThat(change.answer()).isEqualTo(answer(expected));
        assertThat(QueryRules.READ_FOR_EACH_ITEM.appliesTo(change)).isEqualTo(expected.equals("yes"));
    }

    @ParameterizedTest
    @CsvSource({"yes, whether it repeats", "whether it reads, whether it reads"})
    void aGuessIsANoticeAndHidesNoOther(String repeatedRead, String doubt) {
        LoopChange change = new LoopChange(answer(repeatedRead), Answer.YES, /* guessed= */ true);

        assertThat(change.answer().doubt().orElseThrow()).startsWith(doubt);
        assertThat(QueryRules.READ_FOR_EACH_ITEM.appliesTo(change)).isFalse();
    }

    private static Answer answer(String word) {
        return word.equals("yes") ? Answer.YES : word.equals("no") ? Answer.NO : Answer.unknown(word);
    }
}
