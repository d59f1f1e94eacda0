package dev.postage.report.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Code that only forwards is not listed as changed, unless somebody has edited it. */
final class ReadForwardingTest extends BuiltProjectFixture {
    /** As Lombok writes it. Deleting the parts between bars leaves it without the second field. */
    private static final String GENERATED = """
            class Order {
              String id; |long count;| /* members */
              Order(String id|, long count|) { if (id == null) throw new NullPointerException("id"); this.id = id; |this.count = count;| }
              static OrderBuilder builder() { return new OrderBuilder(); }
              OrderBuilder toBuilder() { return new OrderBuilder().id(id)|.count(count)|; }
              Order withId(String id) { return this.id == id ? this : new Order(id|, count|); }
              |Order withCount(long count) { return this.count == count ? this : new Order(id, count); }|
              |long getCount() { return count; }|
              String name() { return id.trim(); }
              Order copy() { return this; }
              static class OrderBuilder {
                String id; |long count; long unset;|
                OrderBuilder id(String id) { this.id = java.util.Objects.requireNonNull(id, "id"); return this; }
                |OrderBuilder count(long count) { this.count = count; unset &= ~2L; return this; }|
                Order build() { return new Order(id|, count|); }
                public String toString() { return "Order.OrderBuilder(id=" + id| + ", count=" + count| + ")"; }
              }
            }
            """;

    private static final String BEFORE = GENERATED.replaceAll("\\|.*?\\|", "");
    private static final String AFTER = GENERATED.replace("|", "");
    private static final String TESTS = "class OrderTest { @org.junit.jupiter.api.Test void builds() {} }";

    @BeforeEach
    void saveBaseline() throws IOException {
        build(BEFORE, TESTS);
        save();
    }

    @Test
    void aNewFieldListsNothingOfItsBuilder() throws IOException {
        build(AFTER, TESTS);

        assertThat(changedMethods()).isEmpty();
    }

    @Test
    void listsWhatCallsALibraryOrLoopsOrHoldsASetting() throws IOException {
        String members = """
                String trimmed() { return name(); }
                Object parser() { return new java.util.Scanner(id); }
                void spin() { while (id == null) {} }
                void again() { again(); }
                void enlarge() { count = 5000; }
                boolean isCached() { return false; }
                """;
        build(AFTER.replace("/* members */", members), TESTS);

        assertThat(changedMethods())
                .containsExactlyInAnyOrder(
                        "Order.trimmed",
                        "Order.parser",
                        "Order.spin",
                        "Order.again",
                        "Order.enlarge",
                        "Order.isCached");
    }

    @Test
    void aCostlyConstructorListsItsChangedCallers() throws IOException {
        build(AFTER.replace("this.id = id;", "this.id = id.intern();"), TESTS);

        assertThat(changedMethods())
                .containsExactlyInAnyOrder(
                        "Order.<init>", "Order.withId", "Order.withCount", "Order$OrderBuilder.build");
    }

    @ParameterizedTest
    @CsvSource({"false, { return this; }, { return new Order(id); }, Order.copy", "true, id.trim(), id, Order.name"})
    void listsAnEditByHandThatOnlyForwards(boolean newField, String code, String edited, String method)
            throws IOException {
        build((newField ? AFTER : BEFORE).replace(code, edited), TESTS);

        assertThat(changedMethods()).containsExactly(method);
    }
}
