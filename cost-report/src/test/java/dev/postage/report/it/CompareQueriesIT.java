package dev.postage.report.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.compare.CommitMessages;
import dev.postage.report.cost.MetricId;
import dev.postage.report.document.ReportDocument;
import dev.postage.report.document.format.TerminalReport;
import dev.postage.report.result.ChangedMethod;
import dev.postage.report.result.Draft;
import dev.postage.report.result.QueryFinding;
import dev.postage.report.result.Result;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compares commits of applications whose tests have one or two rows. Each edit is written as {@code [[old|new]]}. */
@Tag("ci")
final class CompareQueriesIT {
    private static final Map<String, String> SPRING = Map.of(
            "Shelf", """
                @Entity public class Shelf {
                    @Id long id;
                    @OneToMany(mappedBy = "shelf") List<Jar> jars = new ArrayList<>();
                    public List<Jar> jars() { return jars; }
                }
                """,
            "Jar",
                    "@Entity public class Jar { @Id long id; int grams; @ManyToOne(fetch = FetchType.LAZY) Shelf shelf; }",
            "Label", "@Entity public class Label { @Id @GeneratedValue(strategy = GenerationType.IDENTITY) Long id; }",
            "Jars", "public interface Jars extends JpaRepository<Jar, Long> { List<Jar> findByGrams(int grams); }",
            "App", "@org.springframework.boot.autoconfigure.SpringBootApplication public class App {}",
            "Stock", """
                public record Stock(EntityManager db, Jars jars) {
                    public int weigh(List<Long> ids) {
                        [[return jars.findAllById(ids).size();|return (int) ids.stream().map(jars::findById).toList().size();]]
                    }
                    public int count() {
                        int count = 0;
                        for (Shelf shelf : db.createQuery("[[from Shelf s join fetch s.jars|from Shelf s]]", Shelf.class).getResultList())
                            count += shelf.jars().size();
                        return count;
                    }
                    public int heavy() {
                        [[return jars.findByGrams(2).size();|return (int) jars.findAll().stream().filter(jar -> jar.grams == 2).count();]]
                    }
                    [[|public void mocked(List<Long> ids) { for (long id : ids) jars.existsById(id); }]]
                    [[|public void meant(List<Long> ids) { for (long id : ids) db.find(Jar.class, id); } // postage:ignore]]
                    [[|public void label(List<Long> ids) { for (long id : ids) db.persist(new Label()); }]]
                    [[|public void paged() { for (int page = 0; jars.findAll(PageRequest.of(page, 1)).hasNext(); page++) {} }]]
                }
                """);
    private static final String SPRING_TEST = """
            @org.junit.runner.RunWith(org.springframework.test.context.junit4.SpringRunner.class)
            @org.springframework.boot.test.autoconfigure.orm.jpa.DataJpaTest(showSql = false)
            public class %s {
                @org.springframework.beans.factory.annotation.Autowired EntityManager db;
                @org.springframework.beans.factory.annotation.Autowired Jars jars;
                Stock stock;
                @org.junit.Before public void fill() {
                    Shelf shelf = new Shelf();
                    db.persist(shelf);
                    for (int id = 1; id <= 2; id++) { Jar jar = new Jar(); jar.id = jar.grams = id; jar.shelf = shelf; db.persist(jar); }
                    db.flush();
                    stock = new Stock(db, jars);
                }
                %s
            }
            """;
    private static final String IMPORTS = "package app; import jakarta.persistence.*; import java.util.*;"
            + " import org.springframework.data.domain.*; import org.springframework.data.jpa.repository.JpaRepository; ";

    @TempDir
    private Path folder;

    @Test
    void failsTheNewReadsOfASpringApplication() throws Exception {
        ShopProject shop = new ShopProject(folder);
        shop.build(true, "");
        shop.dependOn(
                "org.springframework.boot:spring-boot-starter-data-jpa:3.5.16",
                "org.springframework.boot:spring-boot-test-autoconfigure:3.5.16",
                "org.springframework.boot:spring-boot-test:3.5.16",
                "org.mockito:mockito-core:5.25.0",
                "com.h2database:h2:2.3.232");
        writeSpring(shop, "$1");
        shop.write("src/test/java/app/OldTest.java", IMPORTS + SPRING_TEST.formatted("OldTest", """
                @org.junit.Test public void weighs() { stock.weigh(List.of(1L)); }
                @org.junit.Test public void counts() { db.clear(); stock.count(); }
                @org.junit.Test public void filters() { stock.heavy(); }
                """));
        shop.commit();
        writeSpring(shop, "$2");
        shop.write("src/test/java/app/NewTest.java", IMPORTS + SPRING_TEST.formatted("NewTest", """
                @org.junit.Test public void works() {
                    new Stock(db, org.mockito.Mockito.mock(Jars.class)).mocked(List.of(1L));
                    stock.meant(List.of(1L)); stock.label(List.of(1L)); stock.paged();
                }
                """));

        String screen = shop.compareIn("", "--json", "../r.json").ends(3).out();

        Result report =
                ReportDocument.read(Files.readString(folder.resolve("r.json"))).result();
        assertThat(findings(report))
                .containsExactlyInAnyOrder(
                        "read-for-each-item at 3 fails",
                        "read-for-each-item at 7 fails",
                        "read-for-each-item at 14 fails",
                        "lost-condition at 12",
                        "write-for-each-item at 16");
        assertThat(report.findings(ChangedMethod.class))
                .filteredOn(method -> method.code().method().equals(Optional.of("heavy")))
                .singleElement()
                .satisfies(method ->
                        assertThat(method.doubled().map(MetricId::label)).contains("sql.rows"))
                .satisfies(method ->
                        assertThat(method.costs().get(0).after().sqlRows()).isEqualTo(2));
        assertThat(report.findings(ChangedMethod.class))
                .filteredOn(method -> method.code().method().equals(Optional.of("label")))
                .singleElement()
                .satisfies(method -> assertThat(method.costs().get(0).after().sqlRows())
                        .as("generated keys")
                        .isZero());
        assertThat(screen).contains("calls CrudRepository.findById", "loads an association", "3 new N+1 reads");
    }

    @Test
    void failsANewLoopIfNoTestCanRun() throws Exception {
        String store = """
                package app;
                public record Store(java.sql.Statement db) {
                    void weigh(java.util.List<Integer> ids) throws Exception {
                        [[|for (int id : ids) db.executeQuery("select grams from jar where id = " + id);]]
                    }
                }
                """;
        ShopProject shop = new ShopProject(folder);
        shop.build(true, "");
        shop.write("src/main/java/app/Store.java", side(store, "$1"));
        shop.write("src/test/java/StoreTest.java", """
                public class StoreTest {
                    @org.junit.BeforeClass public static void start() { throw new IllegalStateException("no Docker"); }
                    @org.junit.Test public void weighs() {}
                }
                """);
        shop.commit();
        shop.write("src/main/java/app/Store.java", side(store, "$2"));

        ComparisonResult found = ComparisonResult.of(shop, "", 3);

        assertThat(found.run().out())
                .contains("N+1 loop: Store.weigh(Store.java:4)", "No test ran this read", "Only the loops were checked")
                .doesNotContain("Docker?");

        Result accepted = CommitMessages.of(Map.of("abc1234", "Postage-Accept: app.Store#weigh a read for each item"))
                .applyTo(Draft.of(found.report()))
                .finishCheck(/* allChanges= */ false);

        assertThat(accepted.exitCode()).isEqualTo(4);
        assertThat(TerminalReport.render(accepted, false).replaceAll("\\s+", " "))
                .contains("app.Store#weigh is within the read for each item that");
    }

    /** Each as its rule, its line and whether it fails. */
    static List<String> findings(Result report) {
        return report.findings(QueryFinding.class).stream()
                .map(each -> each.waste().rule() + " at " + each.waste().line().line() + (each.fails() ? " fails" : ""))
                .toList();
    }

    private static void writeSpring(ShopProject shop, String side) throws IOException {
        for (Map.Entry<String, String> type : SPRING.entrySet()) {
            shop.write("src/main/java/app/" + type.getKey() + ".java", IMPORTS + side(type.getValue(), side));
        }
    }

    private static String side(String source, String side) {
        return source.replaceAll("\\[\\[(.*?)\\|(.*?)]]", side);
    }
}
