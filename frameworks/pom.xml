<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.postage</groupId>
    <artifactId>postage-parent</artifactId>
    <version>${revision}</version>
  </parent>
  <artifactId>postage-frameworks</artifactId>
  <packaging>pom</packaging>
  <name>Postage framework tests</name>
  <description>Tests the rows of requests against real frameworks. Libraries share a module unless their dependencies conflict.</description>

  <modules>
    <module>harness</module>
    <module>messaging</module>
    <module>messaging-latest</module>
    <module>messaging-oldest</module>
    <module>clients</module>
    <module>clients-latest</module>
    <module>quarkus</module>
    <module>reactive</module>
    <module>reactive-latest</module>
    <module>routers</module>
    <module>routers-latest</module>
    <module>servlet</module>
    <module>servlet-latest</module>
    <module>servlet-oldest</module>
  </modules>

  <properties>
    <!-- These programs are measured on JDK 17 too. -->
    <maven.compiler.release>17</maven.compiler.release>
    <module.name>dev.postage.frameworks</module.name>
    <!-- never released -->
    <maven.install.skip>true</maven.install.skip>
    <maven.deploy.skip>true</maven.deploy.skip>
    <maven.source.skip>true</maven.source.skip>
    <maven.javadoc.skip>true</maven.javadoc.skip>
    <gpg.skip>true</gpg.skip>
  </properties>

  <dependencyManagement>
    <dependencies>
      <!-- most of the frameworks still use Jackson 2 -->
      <dependency>
        <groupId>com.fasterxml.jackson</groupId>
        <artifactId>jackson-bom</artifactId>
        <version>2.23.1</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
    </dependencies>
  </dependencyManagement>

  <build>
    <plugins>
      <plugin>
        <artifactId>maven-compiler-plugin</artifactId>
        <configuration>
          <compilerArgs combine.children="append">
            <!-- many libraries use annotations that they do not ship -->
            <arg>-Xlint:-classfile</arg>
          </compilerArgs>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-failsafe-plugin</artifactId>
      </plugin>
    </plugins>
  </build>
</project>
