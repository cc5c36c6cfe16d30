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
  <artifactId>totemic-spring-boot</artifactId>
  <name>Totemic for Spring Boot</name>
  <description>Auto-configuration for Spring Boot. An application that is only a client needs nothing else.</description>

  <!-- Built and tested with Spring Boot 3; the module examples/spring tests it with 4. -->
  <properties>
    <module.name>io.totemic.spring</module.name>
    <maven.deploy.skip>false</maven.deploy.skip>
    <spring-integration.version>6.5.10</spring-integration.version>
    <!-- that of Spring Boot 3 -->
    <spring-6.version>6.2.19</spring-6.version>
  </properties>

  <dependencyManagement>
    <dependencies>
      <dependency><groupId>io.micrometer</groupId><artifactId>micrometer-observation</artifactId><version>${micrometer.version}</version></dependency>
      <dependency><groupId>org.springframework</groupId><artifactId>spring-framework-bom</artifactId><version>${spring-6.version}</version><type>pom</type><scope>import</scope></dependency>
    </dependencies>
  </dependencyManagement>

  <dependencies>
    <dependency><groupId>io.totemic</groupId><artifactId>totemic-client</artifactId></dependency>
    <!-- For a node. totemic-spring-boot-starter brings it. -->
    <dependency>
      <groupId>io.totemic</groupId><artifactId>totemic-http-management</artifactId><optional>true</optional>
      <!-- The application chooses its registry; Spring Boot would start this one. -->
      <exclusions><exclusion><groupId>io.micrometer</groupId><artifactId>micrometer-registry-prometheus</artifactId></exclusion></exclusions>
    </dependency>
    <!-- Apache-2.0; the application brings those that it uses, in its own versions -->
    <dependency><groupId>org.springframework.boot</groupId><artifactId>spring-boot-autoconfigure</artifactId><version>${spring-boot-3.version}</version><scope>provided</scope></dependency>
    <dependency><groupId>org.springframework.boot</groupId><artifactId>spring-boot-actuator</artifactId><version>${spring-boot-3.version}</version><scope>provided</scope></dependency>
    <dependency><groupId>org.springframework.boot</groupId><artifactId>spring-boot-health</artifactId><version>${spring-boot.version}</version><scope>provided</scope>
      <exclusions><exclusion><groupId>org.springframework.boot</groupId><artifactId>spring-boot</artifactId></exclusion></exclusions>
    </dependency>
    <dependency><groupId>org.springframework.integration</groupId><artifactId>spring-integration-core</artifactId><version>${spring-integration.version}</version><scope>provided</scope></dependency>
    <dependency><groupId>net.javacrumbs.shedlock</groupId><artifactId>shedlock-core</artifactId><version>${shedlock.version}</version><scope>provided</scope></dependency>
    <dependency><groupId>io.totemic</groupId><artifactId>totemic-simulation</artifactId><scope>test</scope></dependency>
    <dependency><groupId>ch.qos.logback</groupId><artifactId>logback-classic</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.totemic</groupId><artifactId>totemic-waits</artifactId><scope>test</scope></dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-compiler-plugin</artifactId>
        <configuration>
          <parameters>true</parameters>
          <!-- Writes the metadata by which editors complete application.yml. -->
          <annotationProcessorPaths>
            <path>
              <groupId>org.springframework.boot</groupId>
              <artifactId>spring-boot-configuration-processor</artifactId>
              <version>${spring-boot-3.version}</version>
            </path>
          </annotationProcessorPaths>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
