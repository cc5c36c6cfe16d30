<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.totemic</groupId>
    <artifactId>totemic-relocations</artifactId>
    <version>${revision}</version>
  </parent>
  <artifactId>protocol</artifactId>
  <packaging>pom</packaging>
  <name>Totemic protocol, old name</name>
  <description>Is totemic-protocol now.</description>

  <properties>
    <maven.deploy.skip>false</maven.deploy.skip>
  </properties>

  <distributionManagement>
    <relocation><artifactId>totemic-protocol</artifactId></relocation>
  </distributionManagement>
</project>
