package dev.postage.report.it;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** A Maven project in which {@code app} uses {@code core}, and {@code tool} stands alone. */
final class MavenShop {
    static final String PARENT = """
            <project>
              <modelVersion>4.0.0</modelVersion>
              <groupId>com.acme</groupId><artifactId>shop</artifactId><version>1</version><packaging>pom</packaging>
              <modules><module>core</module><module>app</module><module>tool</module></modules>
              <properties>
                <maven.compiler.source>11</maven.compiler.source><maven.compiler.target>11</maven.compiler.target>
                <argLine>-XX:TieredStopAtLevel=1</argLine>
              </properties>
              <dependencies><dependency>
                <groupId>junit</groupId><artifactId>junit</artifactId><version>4.13.2</version>
              </dependency></dependencies>
              <build><plugins><plugin>
                <artifactId>maven-surefire-plugin</artifactId><version>3.5.4</version>
                <configuration><testFailureIgnore>false</testFailureIgnore></configuration>
              </plugin></plugins></build>
            </project>
            """;
    static final String MODULE = """
            <project>
              <modelVersion>4.0.0</modelVersion>
              <parent><groupId>com.acme</groupId><artifactId>shop</artifactId><version>1</version></parent>
              <artifactId>%s</artifactId>
              <dependencies>%s</dependencies>
              <build><plugins>%s</plugins></build>
            </project>
            """;
    private static final String CORE =
            "<dependency><groupId>com.acme</groupId><artifactId>core</artifactId><version>1</version></dependency>";

    private MavenShop() {}

    static ShopProject in(Path folder) throws IOException {
        ShopProject shop = new ShopProject(folder);
        shop.write("pom.xml", PARENT);
        shop.write(".mvn/jvm.config", ShopProject.BUILD_JVM);
        for (String module : List.of("core", "app", "tool")) {
            plugins(shop, module, "");
            shop.till(module, ShopProject.FEW);
        }
        shop.test("app", "test", "TillTest", "Till.add(); core.Till.add();");
        shop.test("tool", "test", "TillTest", "Till.add();");
        return shop;
    }

    /** The same parent with other modules, which all stand alone. */
    static ShopProject withModules(Path folder, String... modules) throws IOException {
        ShopProject shop = new ShopProject(folder);
        String list = "<module>" + String.join("</module><module>", modules) + "</module>";
        shop.write("pom.xml", PARENT.replaceFirst("<module>.*</module>", list));
        shop.write(".mvn/jvm.config", ShopProject.BUILD_JVM);
        for (String module : modules) {
            plugins(shop, module, "");
            shop.till(module, ShopProject.FEW);
            shop.test(module, "test", "TillTest", "Till.add();");
        }
        return shop;
    }

    /** Writes a module's POM with these plugins. */
    static void plugins(ShopProject shop, String module, String plugins) throws IOException {
        shop.write(module + "/pom.xml", MODULE.formatted(module, module.equals("app") ? CORE : "", plugins));
    }

    /** The XML for a library that is given as {@code GROUP:ARTIFACT:VERSION}. */
    static String dependency(String library) {
        return library.replaceFirst(
                "(.*):(.*):(.*)",
                "<dependency><groupId>$1</groupId><artifactId>$2</artifactId><version>$3</version></dependency>");
    }

    static String failsafe() {
        return plugin("maven-failsafe-plugin", "3.5.4", execution("integration-test</goal><goal>verify"));
    }

    static String surefire(String version, String configuration) {
        return plugin("maven-surefire-plugin", version, "<configuration>" + configuration + "</configuration>");
    }

    static String plugin(String name, String version, String content) {
        return "<plugin><artifactId>" + name + "</artifactId><version>" + version + "</version>" + content
                + "</plugin>";
    }

    static String execution(String goal) {
        return "<executions><execution><goals><goal>" + goal + "</goal></goals></execution></executions>";
    }
}
