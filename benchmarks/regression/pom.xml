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
  <artifactId>drydock-regression</artifactId>
  <name>Drydock: regression</name>
  <description>Compares the benchmarks of two builds, and says which differences are real.</description>

  <dependencies>
    <dependency>
      <groupId>dev.drydock</groupId>
      <artifactId>drydock-sim-core</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.drydock</groupId>
      <artifactId>drydock-turns</artifactId>
    </dependency>
    <dependency>
      <groupId>tools.jackson.core</groupId>
      <artifactId>jackson-databind</artifactId>
    </dependency>
    <dependency>
      <groupId>org.ow2.asm</groupId>
      <artifactId>asm</artifactId>
      <version>${asm.version}</version>
    </dependency>

    <!-- Tests compile small benchmarks with it, as users do. -->
    <dependency>
      <groupId>org.openjdk.jmh</groupId>
      <artifactId>jmh-generator-annprocess</artifactId>
      <version>${jmh.version}</version>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <profiles>
    <profile>
      <!-- Its slow tests search thousands of generated histories, for which Java's second compiler pays for itself. -->
      <id>all</id>
      <properties>
        <surefire.jvm.args>"${optimizing.jvm.args}" -Xmx1g</surefire.jvm.args>
      </properties>
    </profile>
  </profiles>
</project>
