<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.totemic</groupId>
    <artifactId>totemic-parent</artifactId>
    <version>${revision}</version>
  </parent>
  <artifactId>totemic-membership-fsm</artifactId>
  <name>Totemic membership-fsm</name>
  <description>The Totem membership protocol as a pure state machine under a typed actor.</description>

  <properties>
    <module.name>io.totemic.membership</module.name>
    <maven.deploy.skip>false</maven.deploy.skip>
    <totemic.compiler.level>${totemic.simulation.level}</totemic.compiler.level>
  </properties>

  <dependencies>
    <dependency><groupId>io.totemic</groupId><artifactId>totemic-protocol</artifactId></dependency>
    <dependency><groupId>io.totemic</groupId><artifactId>totemic-config</artifactId></dependency>
    <dependency><groupId>org.apache.pekko</groupId><artifactId>pekko-actor-typed_2.13</artifactId></dependency>
    <!-- Named here, so that in an application it is nearer than the older one of Pekko. -->
    <dependency><groupId>com.typesafe</groupId><artifactId>config</artifactId></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId></dependency>
  </dependencies>
</project>
