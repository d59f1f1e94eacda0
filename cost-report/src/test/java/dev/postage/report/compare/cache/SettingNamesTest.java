package dev.postage.report.compare.cache;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class SettingNamesTest {
    /** A project that names two variables, the group {@code mail} and the property {@code shop.page-size}. */
    private static final SettingNames PROJECT =
            new SettingNames(Set.of("DB_URL", "TILL_"), Set.of("mail", "shoppagesize"));

    @ParameterizedTest(name = "{0}")
    @CsvSource(textBlock = """
            # variable,           may be read, is named in full
            DB_URL,               true,        true
            SHOP_PAGE_SIZE,       true,        true
            SHOP_PAGESIZE,        true,        true
            _TEST_SHOP_PAGE_SIZE, true,        false
            MAIL_HOST,            true,        false
            TILL_NUMBER,          true,        false
            MAILBOX,              false,       false
            SHOP_NAME,            false,       false
            DB_URL_BACKUP,        false,       false
            """)
    void tellsWhichVariablesAProjectMayRead(String variable, boolean covered, boolean speltOut) {
        assertThat(PROJECT.covers(variable)).isEqualTo(covered);
        assertThat(PROJECT.spellsOut(variable)).isEqualTo(speltOut);
    }
}
