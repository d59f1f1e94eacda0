<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.postage</groupId>
    <artifactId>postage-parent</artifactId>
    <version>${revision}</version>
  </parent>
  <artifactId>postage-gradle-plugin</artifactId>
  <name>Postage for Gradle</name>
  <description>Measures what messages cost in a Gradle build, and fails it when they cost more.</description>

  <properties>
    <!-- Runs inside the user's Gradle, which may be on 17. -->
    <maven.compiler.release>17</maven.compiler.release>
    <module.name>dev.postage.gradle</module.name>
  </properties>

  <dependencies>
    <dependency>
      <groupId>dev.postage</groupId>
      <artifactId>postage-plugin-support</artifactId>
      <version>${project.version}</version>
    </dependency>
    <!-- becomes a resource in the jar, because Gradle rewrites the classes on a plugin's class path -->
    <dependency>
      <groupId>dev.postage</groupId>
      <artifactId>postage</artifactId>
      <version>${project.version}</version>
      <scope>provided</scope>
      <exclusions>
        <exclusion>
          <groupId>*</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>dev.gradleplugins</groupId>
      <artifactId>gradle-api</artifactId>
      <version>8.11.1</version>
      <scope>provided</scope>
      <exclusions>
        <exclusion>
          <groupId>*</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <!-- Gradle's API mentions Groovy's Closure -->
    <dependency>
      <groupId>org.codehaus.groovy</groupId>
      <artifactId>groovy</artifactId>
      <version>3.0.25</version>
      <scope>provided</scope>
    </dependency>
    <!-- for the builds that the tests run -->
    <dependency>
      <groupId>dev.postage</groupId>
      <artifactId>postage-junit</artifactId>
      <version>${project.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.jacoco</groupId>
      <artifactId>org.jacoco.agent</artifactId>
      <version>${jacoco.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.junit.platform</groupId>
      <artifactId>junit-platform-launcher</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <id>command</id>
            <phase>prepare-package</phase>
            <goals>
              <goal>copy-dependencies</goal>
            </goals>
            <configuration>
              <includeArtifactIds>postage</includeArtifactIds>
              <stripVersion>true</stripVersion>
              <outputDirectory>${project.build.outputDirectory}/dev/postage/gradle</outputDirectory>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-failsafe-plugin</artifactId>
        <configuration>
          <!-- the tests start Gradle as a process, and this jar contains its own JUnit launcher -->
          <classpathDependencyExcludes>
            <exclude>dev.gradleplugins:gradle-api</exclude>
          </classpathDependencyExcludes>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
