<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.totemic</groupId>
    <artifactId>totemic-parent</artifactId>
    <version>${revision}</version>
  </parent>
  <artifactId>totemic-bootstrap</artifactId>
  <name>Totemic bootstrap</name>
  <description>The one dependency of an application: EmbeddedNode, with the node and all its services.</description>

  <properties>
    <module.name>io.totemic</module.name>
    <maven.deploy.skip>false</maven.deploy.skip>
    <forkCount>${totemic.forks}</forkCount>
  </properties>

  <dependencies>
    <dependency><groupId>io.totemic</groupId><artifactId>totemic-node</artifactId></dependency>
    <dependency><groupId>io.totemic</groupId><artifactId>totemic-maps</artifactId></dependency>
    <dependency><groupId>io.totemic</groupId><artifactId>totemic-locks</artifactId></dependency>
    <dependency><groupId>io.totemic</groupId><artifactId>totemic-supervision</artifactId></dependency>
    <dependency><groupId>io.totemic</groupId><artifactId>totemic-replication</artifactId></dependency>
    <dependency><groupId>io.totemic</groupId><artifactId>totemic-protocol</artifactId></dependency>
    <dependency><groupId>io.totemic</groupId><artifactId>totemic-messaging</artifactId></dependency>
    <dependency><groupId>io.totemic</groupId><artifactId>totemic-roles</artifactId></dependency>
    <dependency><groupId>io.totemic</groupId><artifactId>totemic-keeper</artifactId></dependency>
    <dependency><groupId>io.totemic</groupId><artifactId>totemic-client</artifactId></dependency>
    <dependency><groupId>io.totemic</groupId><artifactId>totemic-gateway</artifactId></dependency>
    <!-- Maven takes the nearest version of a library. These are named here to be near an application: nearer, for
         example, than the old Agrona of Pekko Cluster. .ci/check-pairs compares the results with the build. -->
    <dependency><groupId>org.bouncycastle</groupId><artifactId>bcprov-jdk18on</artifactId></dependency>
    <dependency><groupId>io.totemic</groupId><artifactId>totemic-aeron</artifactId></dependency>
    <dependency><groupId>io.totemic</groupId><artifactId>totemic-quorum-actors</artifactId></dependency>
    <dependency><groupId>io.totemic</groupId><artifactId>totemic-cpg-actors</artifactId></dependency>
    <dependency><groupId>org.agrona</groupId><artifactId>agrona</artifactId></dependency>
    <dependency><groupId>org.apache.pekko</groupId><artifactId>pekko-stream_2.13</artifactId></dependency>
    <dependency><groupId>com.typesafe</groupId><artifactId>config</artifactId></dependency>
    <dependency><groupId>org.pcollections</groupId><artifactId>pcollections</artifactId></dependency>
    <dependency><groupId>org.apache.pekko</groupId><artifactId>pekko-serialization-jackson_2.13</artifactId></dependency>
    <dependency><groupId>org.apache.pekko</groupId><artifactId>pekko-slf4j_2.13</artifactId></dependency>
    <!-- As near as the older Jackson of an application that names pekko-serialization-jackson itself. -->
    <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-annotations</artifactId></dependency>
    <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-core</artifactId></dependency>
    <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-databind</artifactId></dependency>
    <dependency><groupId>com.fasterxml.jackson.dataformat</groupId><artifactId>jackson-dataformat-cbor</artifactId></dependency>
    <dependency><groupId>com.fasterxml.jackson.datatype</groupId><artifactId>jackson-datatype-jdk8</artifactId></dependency>
    <dependency><groupId>com.fasterxml.jackson.datatype</groupId><artifactId>jackson-datatype-jsr310</artifactId></dependency>
    <dependency><groupId>com.fasterxml.jackson.module</groupId><artifactId>jackson-module-parameter-names</artifactId></dependency>
    <dependency><groupId>com.fasterxml.jackson.module</groupId><artifactId>jackson-module-scala_2.13</artifactId></dependency>
    <dependency><groupId>com.google.guava</groupId><artifactId>guava-testlib</artifactId><scope>test</scope></dependency>
    <dependency><groupId>ch.qos.logback</groupId><artifactId>logback-classic</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.totemic</groupId><artifactId>totemic-waits</artifactId><scope>test</scope></dependency>
  </dependencies>
</project>
