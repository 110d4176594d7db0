<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.drydock</groupId>
    <artifactId>drydock</artifactId>
    <version>0.3.0</version>
  </parent>
  <artifactId>drydock-sim-core</artifactId>
  <name>Drydock: sim-core</name>
  <description>The contract of protocols, the record of a run, the simulator, the checks, the statistics.</description>

  <properties>
    <test.forks>2</test.forks>
  </properties>

  <dependencies>
    <dependency>
      <groupId>org.hdrhistogram</groupId>
      <artifactId>HdrHistogram</artifactId>
    </dependency>
    <dependency>
      <groupId>org.apache.commons</groupId>
      <artifactId>commons-math3</artifactId>
    </dependency>
    <dependency>
      <groupId>tools.jackson.core</groupId>
      <artifactId>jackson-databind</artifactId>
    </dependency>
    <dependency>
      <groupId>io.soabase.record-builder</groupId>
      <artifactId>record-builder-core</artifactId>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-compiler-plugin</artifactId>
        <configuration>
          <compilerArgs combine.children="append">
            <!-- Copies of records (@RecordBuilder): only what is used. -->
            <arg>-AenableGetters=false</arg>
            <arg>-AaddStaticBuilder=false</arg>
            <arg>-AemptyDefaultForOptional=false</arg>
          </compilerArgs>
          <annotationProcessorPaths combine.children="append">
            <path>
              <groupId>io.soabase.record-builder</groupId>
              <artifactId>record-builder-processor</artifactId>
              <version>${record-builder.version}</version>
            </path>
          </annotationProcessorPaths>
        </configuration>
      </plugin>
      <plugin>
        <groupId>de.thetaphi</groupId>
        <artifactId>forbiddenapis</artifactId>
        <configuration>
          <!-- Every class is checked, in a new package too, unless it is listed here with a reason. -->
          <excludes>
            <!-- Stores a run after its trials have ended: files, locks, and the age of abandoned folders. -->
            <exclude>dev/drydock/record/files/**</exclude>
            <!-- Reads and writes files of histories, outside any trial. -->
            <exclude>dev/drydock/record/edn/**</exclude>
            <!-- Searches independent keys in several threads; the answer does not depend on their number. -->
            <exclude>dev/drydock/check/KeySearches.class</exclude>
            <exclude>dev/drydock/check/KeySearches$*.class</exclude>
            <!-- Searches states in several threads, and reads the fields of laws; the answer does not depend on the threads. -->
            <exclude>dev/drydock/check/explore/**</exclude>
            <!-- For tests of protocols: compares scripts with files. -->
            <exclude>dev/drydock/check/schedule/ScriptFile.class</exclude>
            <!-- For tests of protocols and policies: prints what a check has tried. -->
            <exclude>dev/drydock/check/schedule/contract/ContractCheck.class</exclude>
          </excludes>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
