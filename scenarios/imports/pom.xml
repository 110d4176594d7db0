<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.drydock</groupId>
    <artifactId>drydock</artifactId>
    <version>0.6.0</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>drydock-imports</artifactId>
  <name>Drydock: imports</name>
  <description>Turns the configuration of a proxy, traces and measured latency into a scenario.</description>

  <dependencies>
    <dependency>
      <groupId>dev.drydock</groupId>
      <artifactId>drydock-runner</artifactId>
    </dependency>
  </dependencies>

  <profiles>
    <profile>
      <!-- The launcher builds without tests; the jars of other modules' tests do not exist then. -->
      <id>tests</id>
      <activation>
        <property>
          <name>!maven.test.skip</name>
        </property>
      </activation>
      <dependencies>
        <dependency>
          <groupId>dev.drydock</groupId>
          <artifactId>drydock-runner</artifactId>
          <type>test-jar</type>
          <scope>test</scope>
        </dependency>
      </dependencies>
    </profile>
  </profiles>
</project>
