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
  <artifactId>totemic-examples-new-type</artifactId>
  <name>Totemic example of a new type</name>
  <description>A replicated counter, as docs/contribute/recipes.md explains it. It is not published.</description>

  <dependencies>
    <dependency><groupId>io.totemic</groupId><artifactId>totemic-replication</artifactId></dependency>
    <dependency><groupId>io.totemic</groupId><artifactId>totemic-daemon</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.totemic</groupId><artifactId>totemic-waits</artifactId><scope>test</scope></dependency>
  </dependencies>
</project>
