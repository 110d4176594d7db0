<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.drydock</groupId>
    <artifactId>drydock-deterministic</artifactId>
    <version>0.6.0</version>
    <relativePath>deterministic/pom.xml</relativePath>
  </parent>
  <artifactId>drydock-sim-core</artifactId>
  <name>Drydock: sim-core</name>
  <description>Puts a trial together from its parts, and brings all the modules in its folder.</description>

  <properties>
    <test.forks>2</test.forks>
  </properties>

  <dependencies>
    <dependency>
      <groupId>dev.drydock</groupId>
      <artifactId>drydock-histories</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.drydock</groupId>
      <artifactId>drydock-search</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.drydock</groupId>
      <artifactId>drydock-containers</artifactId>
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
          <artifactId>drydock-engine</artifactId>
          <version>${project.version}</version>
          <type>test-jar</type>
          <scope>test</scope>
        </dependency>
      </dependencies>
    </profile>
  </profiles>
</project>
