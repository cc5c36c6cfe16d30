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
  <artifactId>totemic-spring-boot-starter</artifactId>
  <name>Totemic starter for Spring Boot</name>
  <description>The one dependency of a Spring Boot application that runs a node. It has no code of its own.</description>

  <properties>
    <module.name>io.totemic.spring.starter</module.name>
    <maven.deploy.skip>false</maven.deploy.skip>
  </properties>

  <dependencies>
    <dependency><groupId>io.totemic</groupId><artifactId>totemic-bootstrap</artifactId></dependency>
    <!-- Named here, so that in an application it is nearer than the old Agrona of Pekko Cluster. -->
    <dependency><groupId>org.agrona</groupId><artifactId>agrona</artifactId></dependency>
    <dependency>
      <groupId>io.totemic</groupId><artifactId>totemic-http-management</artifactId>
      <!-- The application chooses its registry; Spring Boot would start this one. -->
      <exclusions><exclusion><groupId>io.micrometer</groupId><artifactId>micrometer-registry-prometheus</artifactId></exclusion></exclusions>
    </dependency>
    <dependency><groupId>io.totemic</groupId><artifactId>totemic-spring-boot</artifactId></dependency>
  </dependencies>

  <build>
    <plugins>
      <!-- Maven Central wants these two jars, even if they are empty. -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <executions>
          <execution>
            <id>sources</id>
            <goals><goal>jar</goal></goals>
            <configuration><classifier>sources</classifier></configuration>
          </execution>
          <execution>
            <id>javadoc</id>
            <goals><goal>jar</goal></goals>
            <configuration><classifier>javadoc</classifier></configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
