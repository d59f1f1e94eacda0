<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.postage</groupId>
    <artifactId>postage-parent</artifactId>
    <version>${revision}</version>
  </parent>
  <artifactId>postage-maven-plugin</artifactId>
  <packaging>maven-plugin</packaging>
  <name>Postage for Maven</name>
  <description>Measures what messages cost in a build, and fails it when they cost more.</description>

  <properties>
    <!-- Runs inside the user's Maven, which may be on 17. -->
    <maven.compiler.release>17</maven.compiler.release>
    <module.name>dev.postage.maven</module.name>
    <maven.version>3.10.3</maven.version>
    <maven-plugin-tools.version>3.16.0</maven-plugin-tools.version>
    <!-- the builds in src/it that mvn verify leaves to .ci/run -->
    <excluded.builds>ci-*/pom.xml</excluded.builds>
    <!-- the folder in target in which they run; lanes that run at the same time each need their own -->
    <it.builds>it</it.builds>
  </properties>

  <dependencies>
    <dependency>
      <groupId>dev.postage</groupId>
      <artifactId>postage-plugin-support</artifactId>
      <version>${project.version}</version>
    </dependency>
    <!-- started as a command; nothing of it is called -->
    <dependency>
      <groupId>dev.postage</groupId>
      <artifactId>postage</artifactId>
      <version>${project.version}</version>
      <scope>runtime</scope>
      <!-- its jar has its libraries, and they must not take the place of Maven's -->
      <exclusions>
        <exclusion>
          <groupId>*</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>org.apache.maven</groupId>
      <artifactId>maven-plugin-api</artifactId>
      <version>${maven.version}</version>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>org.apache.maven</groupId>
      <artifactId>maven-core</artifactId>
      <version>${maven.version}</version>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>org.apache.maven</groupId>
      <artifactId>maven-artifact</artifactId>
      <version>${maven.version}</version>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>org.apache.maven.plugin-tools</groupId>
      <artifactId>maven-plugin-annotations</artifactId>
      <version>${maven-plugin-tools.version}</version>
      <scope>provided</scope>
    </dependency>
    <!-- for the builds in src/it -->
    <dependency>
      <groupId>dev.postage</groupId>
      <artifactId>postage-junit</artifactId>
      <version>${project.version}</version>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-plugin-plugin</artifactId>
        <version>${maven-plugin-tools.version}</version>
        <configuration>
          <goalPrefix>postage</goalPrefix>
          <!-- by default, that of the API that it is compiled against -->
          <requiredMavenVersion>3.8</requiredMavenVersion>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-invoker-plugin</artifactId>
        <version>3.11.0</version>
        <configuration>
          <!-- a repository of its own keeps Postage out of the user's -->
          <localRepositoryPath>${project.build.directory}/it-repository</localRepositoryPath>
          <scope>test</scope>
          <settingsFile>src/it/settings.xml</settingsFile>
          <mergeUserSettings>true</mergeUserSettings>
          <cloneProjectsTo>${project.build.directory}/${it.builds}</cloneProjectsTo>
          <reportsDirectory>${project.build.directory}/${it.builds}-reports</reportsDirectory>
          <pomExcludes>
            <pomExclude>${excluded.builds}</pomExclude>
          </pomExcludes>
          <mavenOpts>${test.jvm}</mavenOpts>
          <environmentVariables>
            <POSTAGE_CACHE>${test.cache}</POSTAGE_CACHE>
            <POSTAGE_PROGRESS>off</POSTAGE_PROGRESS>
            <!-- relative to each module, and never the summary of the job that runs these tests -->
            <GITHUB_STEP_SUMMARY>summary.md</GITHUB_STEP_SUMMARY>
          </environmentVariables>
          <postBuildHookScript>verify</postBuildHookScript>
          <streamLogsOnFailures>true</streamLogsOnFailures>
          <skipInstallation>${skipTests}</skipInstallation>
          <skipInvocation>${skipITs}</skipInvocation>
        </configuration>
        <executions>
          <execution>
            <goals>
              <goal>install</goal>
              <goal>run</goal>
            </goals>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <!-- the same switch that adds the tests tagged ci -->
      <id>all-builds</id>
      <activation>
        <property>
          <name>excluded.tags</name>
          <value>by-hand</value>
        </property>
      </activation>
      <properties>
        <excluded.builds>none</excluded.builds>
      </properties>
    </profile>
    <profile>
      <!-- the invoker plugin does not know this standard switch -->
      <id>no-tests</id>
      <activation>
        <property>
          <name>maven.test.skip</name>
          <value>true</value>
        </property>
      </activation>
      <properties>
        <skipTests>true</skipTests>
      </properties>
    </profile>
  </profiles>
</project>
