<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.totemic</groupId>
    <artifactId>totemic-parent</artifactId>
    <version>0.1.0-SNAPSHOT</version>
  </parent>
  <artifactId>totemic-node-resources</artifactId>
  <name>Totemic node-resources</name>
  <description>What the services of one node share: files, memory budgets, and the threads of application code.</description>

  <properties>
    <module.name>io.totemic.resources</module.name>
    <maven.deploy.skip>false</maven.deploy.skip>
  </properties>

  <dependencies>
    <dependency><groupId>io.totemic</groupId><artifactId>totemic-quorum-actors</artifactId></dependency>
    <dependency><groupId>com.typesafe</groupId><artifactId>config</artifactId></dependency>
    <dependency><groupId>ch.qos.logback</groupId><artifactId>logback-classic</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.totemic</groupId><artifactId>totemic-waits</artifactId><scope>test</scope></dependency>
  </dependencies>
</project>
