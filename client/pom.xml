<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.totemic</groupId>
    <artifactId>totemic-parent</artifactId>
    <version>0.1.0-SNAPSHOT</version>
  </parent>
  <artifactId>totemic-client</artifactId>
  <name>Totemic client</name>
  <description>Locks, elections, maps, queues and topics for programs that are not nodes.</description>

  <properties>
    <module.name>io.totemic.client</module.name>
    <maven.deploy.skip>false</maven.deploy.skip>
  </properties>

  <dependencies>
    <!-- These jars have the types that clients share with nodes. A client loads none of their classes that need Pekko.
         Nothing is excluded, because Maven would apply the exclusion to a node in the same project too. -->
    <dependency><groupId>io.totemic</groupId><artifactId>totemic-maps</artifactId></dependency>
    <dependency><groupId>io.totemic</groupId><artifactId>totemic-locks</artifactId></dependency>
    <dependency><groupId>io.totemic</groupId><artifactId>totemic-messaging</artifactId></dependency>
    <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-core</artifactId></dependency>
    <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-databind</artifactId></dependency>
    <dependency><groupId>com.fasterxml.jackson.dataformat</groupId><artifactId>jackson-dataformat-cbor</artifactId></dependency>
    <dependency><groupId>com.fasterxml.jackson.datatype</groupId><artifactId>jackson-datatype-jdk8</artifactId></dependency>
    <dependency><groupId>com.fasterxml.jackson.datatype</groupId><artifactId>jackson-datatype-jsr310</artifactId></dependency>
    <dependency><groupId>com.fasterxml.jackson.module</groupId><artifactId>jackson-module-parameter-names</artifactId></dependency>
    <dependency><groupId>org.pcollections</groupId><artifactId>pcollections</artifactId></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId></dependency>
  </dependencies>

  <build>
    <plugins>
      <!-- The tests show that a client runs without the libraries of a node. -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <classpathDependencyExcludes>
            <exclude>org.apache.pekko:*</exclude>
            <exclude>org.scala-lang:*</exclude>
            <exclude>com.fasterxml.jackson.module:jackson-module-scala_2.13</exclude>
            <exclude>com.typesafe:*</exclude>
            <exclude>io.aeron:*</exclude>
            <exclude>org.agrona:*</exclude>
            <exclude>org.bouncycastle:*</exclude>
            <exclude>com.cronutils:*</exclude>
          </classpathDependencyExcludes>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
