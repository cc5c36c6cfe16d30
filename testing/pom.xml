<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.totemic</groupId>
    <artifactId>totemic-parent</artifactId>
    <version>${revision}</version>
  </parent>
  <artifactId>totemic-tools</artifactId>
  <packaging>pom</packaging>
  <name>Totemic tools</name>
  <description>Lists the modules that a plain mvn verify leaves out, because no other module needs them.</description>

  <modules>
    <module>architecture</module>
    <module>system-tests</module>
    <module>benchmarks</module>
    <module>tla</module>
    <module>fuzz</module>
  </modules>

  <profiles>
    <!-- The packages are for Linux, and are built with its gzip and ln. -->
    <profile>
      <id>packages</id>
      <activation><os><name>Linux</name></os></activation>
      <modules><module>../packaging</module></modules>
    </profile>
  </profiles>
</project>
