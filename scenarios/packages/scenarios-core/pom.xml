<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.drydock</groupId>
    <artifactId>drydock</artifactId>
    <version>0.6.0</version>
    <relativePath>../../../pom.xml</relativePath>
  </parent>
  <artifactId>drydock-scenarios-core</artifactId>
  <name>Drydock: scenarios, core</name>
  <description>All but the command line and live runs: what most projects need. It has no classes of its own.</description>

  <dependencies>
    <dependency>
      <groupId>dev.drydock</groupId>
      <artifactId>drydock-player</artifactId>
    </dependency>
  </dependencies>

  <build>
    <!-- Maven warns of a module that has nothing to pack. -->
    <resources>
      <resource>
        <directory>../../..</directory>
        <includes>
          <include>LICENSE</include>
        </includes>
        <targetPath>META-INF</targetPath>
      </resource>
    </resources>
  </build>
</project>
