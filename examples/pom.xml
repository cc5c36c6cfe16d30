<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.totemic</groupId>
    <artifactId>totemic-parent</artifactId>
    <version>${revision}</version>
  </parent>
  <artifactId>totemic-examples</artifactId>
  <name>Totemic examples</name>
  <description>What a user of the library writes, and how it is tested with the simulator from Java and from Scala.</description>
  <dependencies>
    <dependency><groupId>io.totemic</groupId><artifactId>totemic-bootstrap</artifactId></dependency>
    <dependency><groupId>io.totemic</groupId><artifactId>totemic-simulation</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.scalatest</groupId><artifactId>scalatest_2.13</artifactId><scope>test</scope></dependency>
    <!-- The bridge: a JUnit engine that runs ScalaTest suites. -->
    <dependency><groupId>org.scalatestplus</groupId><artifactId>junit-5-12_2.13</artifactId><scope>test</scope></dependency>
  </dependencies>

  <profiles>
    <!-- The Scala compiler and its tests would end the build on one core, so only the checks have them. -->
    <profile>
      <id>checks</id>
      <activation><property><name>env.CI</name></property></activation>
      <build>
        <plugins>
          <plugin>
            <groupId>net.alchim31.maven</groupId>
            <artifactId>scala-maven-plugin</artifactId>
            <configuration>
              <scalaVersion>${scala.version}</scalaVersion>
              <!-- No incremental compiler, which would first build a bridge to scalac outside the tree. -->
              <recompileMode>all</recompileMode>
              <args>
                <arg>-release:${maven.compiler.release}</arg>
                <arg>-deprecation</arg>
                <arg>-feature</arg>
                <arg>-Xlint</arg>
                <arg>-Werror</arg>
              </args>
            </configuration>
            <executions>
              <execution>
                <!-- After the tests in Java, which know nothing of those in Scala. -->
                <id>scala-tests</id>
                <phase>test-compile</phase>
                <goals><goal>testCompile</goal></goals>
                <configuration>
                  <sendJavaToScalac>false</sendJavaToScalac>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
