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
  <artifactId>drydock-search</artifactId>
  <name>Drydock: search</name>
  <description>Runs a protocol under scripted, random or all schedules, and shortens the failures.</description>

  <dependencies>
    <dependency>
      <groupId>dev.drydock</groupId>
      <artifactId>drydock-engine</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.drydock</groupId>
      <artifactId>drydock-histories</artifactId>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>de.thetaphi</groupId>
        <artifactId>forbiddenapis</artifactId>
        <configuration>
          <excludes>
            <!-- Searches states in several threads, and reads the fields of laws; the answer does not depend on the threads. -->
            <exclude>dev/drydock/check/explore/**</exclude>
            <!-- For tests of protocols: compares scripts with files. -->
            <exclude>dev/drydock/check/schedule/ScriptFile.class</exclude>
            <!-- For tests of protocols and policies: prints what a check has tried. -->
            <exclude>dev/drydock/check/schedule/contract/ContractCheck.class</exclude>
            <!-- For tests of protocols: saves the script of a failure. -->
            <exclude>dev/drydock/check/schedule/contract/SavedScript.class</exclude>
          </excludes>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
