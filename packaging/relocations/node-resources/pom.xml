<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.totemic</groupId>
    <artifactId>totemic-relocations</artifactId>
    <version>${revision}</version>
  </parent>
  <artifactId>totemic-node-resources</artifactId>
  <packaging>pom</packaging>
  <name>Totemic node-resources, old name</name>
  <description>Is a part of totemic-node now.</description>

  <properties>
    <maven.deploy.skip>false</maven.deploy.skip>
  </properties>

  <distributionManagement>
    <relocation><artifactId>totemic-node</artifactId></relocation>
  </distributionManagement>
</project>
