<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.drydock</groupId>
    <artifactId>drydock-deterministic</artifactId>
    <version>0.6.0</version>
    <relativePath>../sim-core/deterministic/pom.xml</relativePath>
  </parent>
  <artifactId>drydock-paxos</artifactId>
  <name>Drydock: paxos</name>
  <description>The Paxos family on the protocol contract, and its invariants.</description>

  <dependencies>
    <dependency>
      <groupId>dev.drydock</groupId>
      <artifactId>drydock-sim-core</artifactId>
    </dependency>
  </dependencies>
</project>
