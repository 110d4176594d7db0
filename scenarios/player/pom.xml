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
  <artifactId>drydock-player</artifactId>
  <name>Drydock: player</name>
  <description>Steps through a simulated trial, and plays stories, lessons and homework.</description>

  <dependencies>
    <dependency>
      <groupId>dev.drydock</groupId>
      <artifactId>drydock-runner</artifactId>
    </dependency>
  </dependencies>

  <profiles>
    <profile>
      <!-- Its slow tests search for every seeded mistake, for which Java's second compiler pays for itself. -->
      <id>all</id>
      <properties>
        <surefire.jvm.args>"${optimizing.jvm.args}" -Xmx1g</surefire.jvm.args>
      </properties>
    </profile>
  </profiles>
</project>
