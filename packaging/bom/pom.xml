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
  <artifactId>totemic-bom</artifactId>
  <packaging>pom</packaging>
  <name>Totemic BOM</name>
  <description>One version for all artifacts of Totemic.</description>

  <properties>
    <maven.deploy.skip>false</maven.deploy.skip>
  </properties>

  <dependencyManagement>
    <dependencies>
      <dependency><groupId>io.totemic</groupId><artifactId>totemic-aeron</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.totemic</groupId><artifactId>totemic-api</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.totemic</groupId><artifactId>totemic-bootstrap</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.totemic</groupId><artifactId>totemic-config</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.totemic</groupId><artifactId>totemic-corosync-ipc</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.totemic</groupId><artifactId>totemic-cpg-actors</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.totemic</groupId><artifactId>totemic-daemon</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.totemic</groupId><artifactId>totemic-http-management</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.totemic</groupId><artifactId>totemic-locks</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.totemic</groupId><artifactId>totemic-maps</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.totemic</groupId><artifactId>totemic-membership-fsm</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.totemic</groupId><artifactId>totemic-netty</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.totemic</groupId><artifactId>totemic-node</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.totemic</groupId><artifactId>totemic-node-resources</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.totemic</groupId><artifactId>totemic-pekko-coordination</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.totemic</groupId><artifactId>totemic-protocol</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.totemic</groupId><artifactId>totemic-quorum-actors</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.totemic</groupId><artifactId>totemic-replication</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.totemic</groupId><artifactId>totemic-service-actors</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.totemic</groupId><artifactId>totemic-simulation</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.totemic</groupId><artifactId>totemic-simulation-tools</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.totemic</groupId><artifactId>totemic-spring-boot</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.totemic</groupId><artifactId>totemic-spring-boot-starter</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.totemic</groupId><artifactId>totemic-supervision</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.totemic</groupId><artifactId>totemic-messaging</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.totemic</groupId><artifactId>totemic-roles</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.totemic</groupId><artifactId>totemic-keeper</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.totemic</groupId><artifactId>totemic-client</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.totemic</groupId><artifactId>totemic-client-protocol</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.totemic</groupId><artifactId>totemic-migration</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.totemic</groupId><artifactId>totemic-gateway</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.totemic</groupId><artifactId>totemic-link-core</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.totemic</groupId><artifactId>totemic-totem-actors</artifactId><version>${project.version}</version></dependency>
    </dependencies>
  </dependencyManagement>

  <build>
    <plugins>
      <!-- Installed without its parent, which would impose its versions of Jackson, JUnit and others. -->
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>flatten-maven-plugin</artifactId>
        <version>1.10.2</version>
        <configuration>
          <updatePomFile>true</updatePomFile>
          <pomElements><dependencyManagement>interpolate</dependencyManagement></pomElements>
          <outputDirectory>${project.build.directory}</outputDirectory>
        </configuration>
        <executions>
          <execution>
            <id>flatten</id>
            <phase>process-resources</phase>
            <goals><goal>flatten</goal></goals>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
