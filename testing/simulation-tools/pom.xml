<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.totemic</groupId>
    <artifactId>totemic-parent</artifactId>
    <version>${revision}</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>totemic-simulation-tools</artifactId>
  <name>Totemic simulation-tools</name>
  <description>What works on simulated runs: reads traces, checks histories, plants faults.</description>

  <properties>
    <module.name>io.totemic.simulation.tools</module.name>
    <maven.deploy.skip>false</maven.deploy.skip>
    <totemic.compiler.level>${totemic.simulation.level}</totemic.compiler.level>
    <forkCount>${totemic.forks}</forkCount>
  </properties>

  <dependencies>
    <dependency><groupId>io.totemic</groupId><artifactId>totemic-simulation</artifactId></dependency>
    <dependency><groupId>io.totemic</groupId><artifactId>totemic-waits</artifactId><scope>test</scope></dependency>
    <dependency><groupId>ch.qos.logback</groupId><artifactId>logback-classic</artifactId><scope>test</scope></dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <!-- These tests check Totemic's services, with named seeds. The kit's agent would make them a third slower. -->
          <systemPropertyVariables><totemic.agent>off</totemic.agent></systemPropertyVariables>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
