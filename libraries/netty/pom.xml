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
  <artifactId>totemic-netty</artifactId>
  <name>Totemic netty</name>
  <description>Netty in packages of its own, so that it cannot clash with that of an application. Internal.</description>

  <properties>
    <module.name>io.totemic.netty</module.name>
    <maven.deploy.skip>false</maven.deploy.skip>
    <maven.source.skip>true</maven.source.skip>
    <maven.javadoc.skip>true</maven.javadoc.skip>
    <relocated>${project.build.directory}/relocated.jar</relocated>
  </properties>

  <!-- Optional, so that no other project gets the original. -->
  <dependencies>
    <dependency>
      <groupId>io.netty</groupId><artifactId>netty-codec-http</artifactId><version>${netty.version}</version>
      <optional>true</optional>
      <exclusions>
        <exclusion><groupId>io.netty</groupId><artifactId>netty-codec-compression</artifactId></exclusion>
      </exclusions>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <!-- A build that ends before the phase package gives other modules the folder of classes, so they go there. -->
      <plugin>
        <artifactId>maven-shade-plugin</artifactId>
        <executions>
          <execution>
            <id>relocate</id>
            <phase>generate-sources</phase>
            <goals><goal>shade</goal></goals>
            <configuration>
              <outputFile>${relocated}</outputFile>
              <createDependencyReducedPom>false</createDependencyReducedPom>
              <artifactSet><excludes><exclude>io.totemic:*</exclude></excludes></artifactSet>
              <filters>
                <filter>
                  <artifact>io.netty:*</artifact>
                  <!-- The second tells scanners which versions are inside. -->
                  <includes><include>io/netty/**</include><include>META-INF/maven/**/pom.properties</include></includes>
                </filter>
              </filters>
              <relocations>
                <relocation><pattern>io.netty</pattern><shadedPattern>shaded.totemic.netty</shadedPattern></relocation>
              </relocations>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-antrun-plugin</artifactId>
        <executions>
          <execution>
            <id>unpack</id>
            <phase>generate-resources</phase>
            <goals><goal>run</goal></goals>
            <configuration>
              <target>
                <delete dir="${project.build.outputDirectory}"/>
                <unzip src="${relocated}" dest="${project.build.outputDirectory}"/>
                <copy file="${project.basedir}/../../LICENSE" todir="${project.build.outputDirectory}/META-INF"
                      preservelastmodified="true"/>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <!-- Maven Central demands both jars. They have the notice, which says where the sources are. -->
    <profile>
      <id>release</id>
      <build>
        <plugins>
          <plugin>
            <artifactId>maven-jar-plugin</artifactId>
            <executions>
              <execution>
                <id>sources</id>
                <goals><goal>jar</goal></goals>
                <configuration>
                  <classifier>sources</classifier>
                  <includes><include>META-INF/NOTICE</include></includes>
                </configuration>
              </execution>
              <execution>
                <id>javadoc</id>
                <goals><goal>jar</goal></goals>
                <configuration>
                  <classifier>javadoc</classifier>
                  <includes><include>META-INF/NOTICE</include></includes>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
