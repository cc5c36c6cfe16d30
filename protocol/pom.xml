<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.totemic</groupId>
    <artifactId>totemic-parent</artifactId>
    <version>${revision}</version>
  </parent>
  <artifactId>totemic-protocol</artifactId>
  <name>Totemic protocol</name>
  <description>Ids, messages, codecs: the words that all other modules share.</description>

  <properties>
    <module.name>io.totemic.protocol</module.name>
    <maven.deploy.skip>false</maven.deploy.skip>
  </properties>

  <dependencies>
    <!-- Only a node reads frames, so totemic-config brings this. On a client it would displace that of Pekko Cluster. -->
    <dependency><groupId>org.agrona</groupId><artifactId>agrona</artifactId><optional>true</optional></dependency>
    <!-- Only a ring encrypts frames, so totemic-totem-actors brings this, and a client does without it. -->
    <dependency><groupId>org.bouncycastle</groupId><artifactId>bcprov-jdk18on</artifactId><optional>true</optional></dependency>
    <dependency><groupId>commons-io</groupId><artifactId>commons-io</artifactId></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId></dependency>
    <dependency><groupId>net.jqwik</groupId><artifactId>jqwik</artifactId><scope>test</scope></dependency>
  </dependencies>
</project>
