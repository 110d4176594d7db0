<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.drydock</groupId>
    <artifactId>drydock-deterministic</artifactId>
    <version>0.6.0</version>
    <relativePath>../deterministic/pom.xml</relativePath>
  </parent>
  <artifactId>drydock-histories</artifactId>
  <name>Drydock: histories</name>
  <description>Reads histories of operations and checks them for linearizability.</description>

  <dependencies>
    <dependency>
      <groupId>dev.drydock</groupId>
      <artifactId>drydock-record</artifactId>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>de.thetaphi</groupId>
        <artifactId>forbiddenapis</artifactId>
        <configuration>
          <excludes>
            <!-- Reads and writes files of histories, outside any trial. -->
            <exclude>dev/drydock/record/edn/**</exclude>
            <!-- Searches independent keys in several threads; the answer does not depend on their number. -->
            <exclude>dev/drydock/check/KeySearches.class</exclude>
            <exclude>dev/drydock/check/KeySearches$*.class</exclude>
          </excludes>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
