<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <!-- Without a parent, whose versions of other libraries would otherwise come along. -->
  <groupId>dev.drydock</groupId>
  <artifactId>drydock-bom</artifactId>
  <version>0.3.0</version>
  <packaging>pom</packaging>
  <name>Drydock: versions</name>
  <description>Import it into dependencyManagement, and Drydock's artifacts need no version.</description>
  <url>https://example.org/OWNER/drydock</url>
  <inceptionYear>2026</inceptionYear>
  <licenses>
    <license>
      <name>Apache-2.0</name>
      <url>https://www.apache.org/licenses/LICENSE-2.0.txt</url>
    </license>
  </licenses>
  <developers>
    <developer>
      <name>The Drydock authors</name>
    </developer>
  </developers>
  <scm>
    <connection>scm:git:https://example.org/OWNER/drydock.git</connection>
    <url>https://example.org/OWNER/drydock</url>
  </scm>

  <dependencyManagement>
    <dependencies>
      <dependency>
        <groupId>dev.drydock</groupId>
        <artifactId>drydock-sim-core</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.drydock</groupId>
        <artifactId>drydock-raft</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.drydock</groupId>
        <artifactId>drydock-paxos</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.drydock</groupId>
        <artifactId>drydock-balancers</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.drydock</groupId>
        <artifactId>drydock-live</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.drydock</groupId>
        <artifactId>drydock-reports</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.drydock</groupId>
        <artifactId>drydock-regression</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.drydock</groupId>
        <artifactId>drydock-scenarios-core</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.drydock</groupId>
        <artifactId>drydock-cli</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.drydock</groupId>
        <artifactId>drydock-scenarios</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.drydock</groupId>
        <artifactId>drydock-junit</artifactId>
        <version>${project.version}</version>
      </dependency>
    </dependencies>
  </dependencyManagement>

  <!-- This has no parent, and ./mvnw spotless:apply must find the plugin in every module. -->
  <build>
    <pluginManagement>
      <plugins>
        <plugin>
          <groupId>com.diffplug.spotless</groupId>
          <artifactId>spotless-maven-plugin</artifactId>
          <version>3.11.0</version>
        </plugin>
      </plugins>
    </pluginManagement>
  </build>

  <profiles>
    <profile>
      <!-- A signature beside each file, for a Maven repository. -->
      <id>sign</id>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-gpg-plugin</artifactId>
            <version>3.2.8</version>
            <executions>
              <execution>
                <goals>
                  <goal>sign</goal>
                </goals>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
