package dev.postage.report.cost.code.loops;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class DataMappingsTest {
    private static final DataMappings JARS = DataMappings.in(List.of("""
            <mapper namespace="shop.Jars">
              <select resultType="int"
                  id='light'>-- update the index first
                select id from jar <where>grams &lt; 5 <if test="lid > 0"><![CDATA[and lid <> 1]]></if></where>
              </select>
              <delete id="getRidOf">delete from jar</delete>
              <!-- <select id="old">select 1</select> -->
            </mapper>
            """));

    @ParameterizedTest
    @CsvSource({
        "light, select select id from jar where grams < 5 and lid <> 1",
        "getRidOf, delete delete from jar",
        "old, ''"
    })
    void givesTheTagAndTheTextOfAStatement(String method, String statement) {
        assertThat(Declarations.oneLine(JARS.statementOf(List.of("shop/Base", "shop/Jars"), method)))
                .isEqualTo(statement);
    }

    @Test
    void anotherMapperHasNoneOfThem() {
        assertThat(JARS.statementOf(List.of("shop/Lids"), "light")).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "spring.jpa.properties.hibernate.default_batch_fetch_size=100, true",
        "'  default_batch_fetch_size: 8', true",
        "<property name=\"hibernate.default_batch_fetch_size\" value=\"16\"/>, true",
        "hibernate.default_batch_fetch_size=1, false",
        "'# hibernate.default_batch_fetch_size=100', false"
    })
    void findsABatchSizeForAllAssociations(String line, boolean batches) {
        assertThat(DataMappings.in(List.of(line)).loadsInBatches()).isEqualTo(batches);
    }
}
