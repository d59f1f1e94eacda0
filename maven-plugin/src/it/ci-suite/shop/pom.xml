<!-- Failsafe, with JaCoCo's agent prepared after Postage's. -->
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>shop</groupId><artifactId>root</artifactId><version>1</version></parent>
  <artifactId>shop</artifactId>
  <properties><argLine>-XX:TieredStopAtLevel=1 -XX:+UseSerialGC</argLine></properties>
  <build>
    <plugins>
      <plugin>
        <groupId>org.jacoco</groupId><artifactId>jacoco-maven-plugin</artifactId><version>@jacoco.version@</version>
        <executions><execution><goals><goal>prepare-agent</goal></goals></execution></executions>
      </plugin>
      <plugin>
        <artifactId>maven-failsafe-plugin</artifactId><version>@surefire.version@</version>
        <executions><execution><goals><goal>integration-test</goal><goal>verify</goal></goals></execution></executions>
      </plugin>
    </plugins>
  </build>
</project>
