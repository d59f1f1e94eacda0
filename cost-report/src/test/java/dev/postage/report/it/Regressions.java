package dev.postage.report.it;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * One comparison of a Maven project with many regressions, which several test classes share because it takes so many
 * builds. Each of them has its own package in the module {@code app}, whose tests also use the module {@code peer}.
 */
final class Regressions {
    private static final List<Map<String, String>> PARTS = List.of(
            CompareRulesIT.FILES,
            CompareHotIT.FILES,
            CompareLambdasIT.FILES,
            CompareGeneratedIT.FILES,
            CompareRecountIT.FILES,
            CompareCausesIT.FILES,
            CompareAcceptedIT.FILES);

    private static final String MODULE = """
            <project><modelVersion>4.0.0</modelVersion>
              <parent><groupId>com.acme</groupId><artifactId>shop</artifactId><version>1</version></parent>
              <artifactId>%s</artifactId><dependencies>%s</dependencies>
            </project>
            """;
    private static final String PEER = """
            <dependency><groupId>com.acme</groupId><artifactId>peer</artifactId><version>1</version>
              <scope>test</scope></dependency>
            """;

    private static Optional<ComparisonResult> compared = Optional.empty();

    private Regressions() {}

    /** Compares the project in this folder, unless an earlier test has done so. */
    static synchronized ComparisonResult compare(Path folder) throws Exception {
        if (compared.isEmpty()) {
            compared = Optional.of(ComparisonResult.of(project(folder), "", 3, "--hot", "Broker#route"));
        }
        return compared.get();
    }

    private static ShopProject project(Path folder) throws Exception {
        ShopProject shop = new ShopProject(folder);
        shop.build(/* maven= */ true, "");
        shop.dependOn(
                "com.h2database:h2:2.3.232",
                "org.springframework:spring-context:6.2.19",
                "org.mapstruct:mapstruct:1.6.3",
                "org.mapstruct:mapstruct-processor:1.6.3");
        shop.addToPom(
                "</project>", "<packaging>pom</packaging><modules><module>peer</module><module>app</module></modules>");
        shop.write("peer/pom.xml", MODULE.formatted("peer", ""));
        shop.write("app/pom.xml", MODULE.formatted("app", PEER));
        shop.till("peer", ShopProject.MANY);
        Map<String, String> files = new HashMap<>();
        PARTS.forEach(part -> part.forEach((name, text) -> files.put("app/" + name, text)));
        new TwoCommits(files).commitAndEdit(shop);
        shop.till("peer", ShopProject.MANY - 10_000);
        shop.commitOnBranch(CompareAcceptedIT.COMMIT_MESSAGE);
        return shop;
    }
}
