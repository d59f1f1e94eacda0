package dev.postage.report.verdict.account;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.verdict.account.QueryRules.LoopChange;
import dev.postage.report.verdict.account.QueryRules.Sides;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which reads in a loop fail. {@code QueryComparisonTest} finds these facts in real code. */
final class QueryRulesTest {
    private enum Edit {
        NONE,
        OTHER_LINE,
        ITS_LINE
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            # story                                      | edit       | seen | code | moved | over limit | fails
            a new read                                   | ITS_LINE   | 0, 1 | 0, 1 | 0     | false      | true
            a second read in the same loop               | ITS_LINE   | 1, 2 | 1, 2 | 0     | false      | true
            an edited read                               | ITS_LINE   | 1, 1 | 1, 1 | 0     | false      | false
            a read that came from another method         | ITS_LINE   | 0, 1 | 0, 1 | 1     | false      | false
            an old read that a new test reaches          | ITS_LINE   | 1, 2 | 2, 2 | 0     | false      | false
            a new branch that replaces a read            | ITS_LINE   | 1, 1 | 1, 2 | 0     | false      | false
            an old read that is now inside a loop        | OTHER_LINE | 0, 1 | 0, 1 | 0     | false      | true
            an old line in a loop that already read      | OTHER_LINE | 1, 2 | 1, 2 | 0     | false      | false
            a read in unchanged code                     | NONE       | 0, 1 | 0, 1 | 0     | false      | false
            the same if it breaks the limit of a test    | NONE       | 0, 1 | 0, 1 | 0     | true       | true
            """)
    void failsOnlyIfTheChangeHasAddedIt(
            String story, Edit edit, String seen, String possible, long moved, boolean failsTest, boolean fails) {
        LoopChange change = new LoopChange(
                failsTest, edit != Edit.NONE, edit == Edit.ITS_LINE, sides(seen), sides(possible), moved);

        assertThat(QueryRules.READ_FOR_EACH_ITEM.appliesTo(change)).as(story).isEqualTo(fails);
    }

    private static Sides sides(String text) {
        String[] numbers = text.split(", ", 2);
        return new Sides(Long.parseLong(numbers[0]), Long.parseLong(numbers[1]));
    }
}
