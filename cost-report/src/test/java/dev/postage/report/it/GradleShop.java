package dev.postage.report.it;

import dev.postage.report.launch.TestedJava;
import java.io.IOException;
import java.nio.file.Path;

/** A Gradle project in which {@code app} uses {@code core}, and {@code tool} stands alone. */
final class GradleShop {
    /** A shell command. That Gradle runs on no newer JDK. */
    static final String OLDEST_GRADLE = "env JAVA_HOME=\"$JAVA17_HOME\" \"$OLDEST_GRADLE_HOME/bin/gradle\"";

    private static final String SUBPROJECTS = """
            subprojects {
                apply plugin: 'java'
                repositories { mavenLocal(); mavenCentral() }
                dependencies { implementation 'junit:junit:4.13.2' }
                test.jvmArgs '-XX:TieredStopAtLevel=1'
            }
            """;

    private GradleShop() {}

    static ShopProject in(Path folder) throws IOException {
        ShopProject shop = withProjects(folder, "core", "app", "tool");
        shop.write(
                "build.gradle", SUBPROJECTS + "project(':app') { dependencies { implementation project(':core') } }\n");
        shop.test("app", "test", "TillTest", "Till.add(); core.Till.add();");
        shop.test("tool", "test", "TillTest", "Till.add();");
        return shop;
    }

    /** The same root with other projects, which stand alone and have no tests yet. */
    static ShopProject withProjects(Path folder, String... projects) throws IOException {
        ShopProject shop = new ShopProject(folder);
        shop.write("settings.gradle", "include '" + String.join("', '", projects) + "'");
        shop.write(
                "gradle.properties", """
                org.gradle.jvmargs=%s
                org.gradle.java.installations.paths=%s,%s
                """.formatted(ShopProject.BUILD_JVM, ShopProject.java11(), TestedJava.home(21)));
        shop.write("build.gradle", SUBPROJECTS);
        for (String project : projects) {
            shop.till(project, ShopProject.FEW);
        }
        return shop;
    }

    /**
     * Gives a project a toolchain that is too old for the agent, and the task {@code slowTest}, whose test needs that
     * JDK.
     */
    static void testOnJava11(ShopProject shop, String project) throws IOException {
        shop.write(project + "/build.gradle", """
                java.toolchain.languageVersion = JavaLanguageVersion.of(11)
                test {
                    systemProperty 'jdk', javaLauncher.get().metadata.languageVersion.asInt()
                    doFirst { jvmArgs = ['-Dshop=open'] }
                }
                sourceSets { slowTest { compileClasspath += main.runtimeClasspath; runtimeClasspath += main.runtimeClasspath } }
                tasks.register('slowTest', Test) {
                    testClassesDirs = sourceSets.slowTest.output.classesDirs
                    classpath = sourceSets.slowTest.runtimeClasspath
                }
                """);
        shop.test(project, "test", "TillTest", "Till.add();");
        shop.test(project, "slowTest", "SlowTest", "String.class.getDeclaredField(\"value\").setAccessible(true);");
    }

    /** The script of a project that has benchmarks of {@code core} in this source set. */
    static String benchmarksIn(String sourceSet) {
        return """
                sourceSets { %1$s }
                dependencies {
                    %1$sImplementation project(':core'), 'org.openjdk.jmh:jmh-core:%2$s'
                    %1$sAnnotationProcessor 'org.openjdk.jmh:jmh-generator-annprocess:%2$s'
                }
                """.formatted(sourceSet, JmhProject.NEWEST);
    }
}
