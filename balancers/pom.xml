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
  <artifactId>drydock-balancers</artifactId>
  <name>Drydock: balancers</name>
  <description>Balancing policies, load metrics, health and client resilience: pure, with time and randomness as arguments.</description>

  <dependencies>
    <dependency>
      <groupId>dev.drydock</groupId>
      <artifactId>drydock-sim-core</artifactId>
    </dependency>
  </dependencies>
</project>
