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
  <artifactId>totemic-relocations</artifactId>
  <packaging>pom</packaging>
  <name>Totemic relocations</name>
  <description>Former names of artifacts. Each leads to the artifact of today.</description>

  <modules>
    <module>protocol</module>
    <module>config</module>
    <module>bootstrap</module>
    <module>http-management</module>
    <module>simulation</module>
    <module>node-resources</module>
    <module>link-core</module>
  </modules>
</project>
