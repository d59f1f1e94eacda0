package dev.postage.report.measure.heap;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.agent.counts.LiveMemory.Size;
import dev.postage.report.cost.Leaks.Holder;
import dev.postage.report.cost.Leaks.Kind;
import dev.postage.report.cost.Leaks.Link;
import dev.postage.report.measure.heap.FieldTree.Node;
import dev.postage.report.measure.heap.TreeGrowth.Grown;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TreeGrowthTest {
    private static final Link SHOP = new Link(Kind.STATIC, "com.acme.Shop", "INSTANCE");
    private static final Link BACKUP = new Link(Kind.STATIC, "com.acme.Backup", "SHOP");
    private static final Link ORDERS = new Link(Kind.FIELD, "com.acme.Shop", "orders");
    private static final Link NOTE = new Link(Kind.FIELD, "com.acme.Order", "note");

    /** With 160 messages, ten more references may be noise. */
    @ParameterizedTest
    @CsvSource({"100, 111, orders", "100, 110, note", "4, 7, orders", "4, 6, note", "0, 2, orders", "0, 1, note"})
    void blamesTheLastFieldThatDoesNotMultiply(int before, int after, String field) {
        assertThat(holders(shop(SHOP, before), shop(SHOP, after)))
                .extracting(holder -> holder.link().name())
                .containsExactly(field);
    }

    @Test
    void reportsThePathAndOnlyTheGrowth() {
        assertThat(holders(shop(SHOP, 100), shop(SHOP, 260))).containsExactly(holder(160, SHOP, ORDERS));
    }

    @Test
    void aStructureThatIsReachedByAnotherPathHasNotGrown() {
        assertThat(holders(shop(SHOP, 100), shop(BACKUP, 100))).isEmpty();
        assertThat(holders(shop(SHOP, 100), shop(BACKUP, 260))).containsExactly(holder(160, BACKUP, ORDERS));
    }

    @Test
    void ignoresWhatJUnitKeeps() {
        Link results = new Link(Kind.STATIC, "org.junit.platform.Launcher", "results");

        assertThat(holders(roots(results, 0), roots(results, 1))).isEmpty();
    }

    @Test
    void blamesThreadsIfALocalVariableMultiplies() {
        Link local = new Link(Kind.LOCAL, "com.acme.Worker", "run");

        assertThat(holders(roots(local, 0), roots(local, 1))).containsExactly(holder(1, local));
        assertThat(holders(roots(local, 1), roots(local, 21))).containsExactly(holder(20, Roots.THREADS));
    }

    @Test
    void reportsDirectMemorySeparatelyAndNothingBelowZero() {
        Grown grown =
                new Grown(List.of(SHOP), Map.of(RetainedTypes.DIRECT, new Size(0, 4_096), "byte[]", new Size(-2, -48)));

        assertThat(grown.holder()).isEqualTo(new Holder(List.of(SHOP), 0, 0, 4_096, List.of()));
    }

    private static List<Holder> holders(FieldTree earlier, FieldTree later) {
        return new TreeGrowth(earlier, later, 160)
                .byField().stream()
                        .filter(grown -> grown.bytes() != 0)
                        .map(Grown::holder)
                        .toList();
    }

    private static Holder holder(long strings, Link... path) {
        return new Holder(List.of(path), strings, 24 * strings, 0, List.of());
    }

    private static FieldTree shop(Link root, int orders) {
        FieldTree tree = new FieldTree();
        Node list = tree.enter(tree.enter(root), ORDERS);
        for (int i = 0; i < orders; i++) {
            addString(tree.enter(list, NOTE));
        }
        return tree;
    }

    private static FieldTree roots(Link root, int count) {
        FieldTree tree = new FieldTree();
        for (int i = 0; i < count; i++) {
            addString(tree.enter(root));
        }
        return tree;
    }

    private static void addString(Node node) {
        node.add("java.lang.String", new Size(1, 24));
    }
}
