<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.drydock</groupId>
    <artifactId>drydock</artifactId>
    <version>0.6.0</version>
  </parent>
  <artifactId>drydock-scenarios</artifactId>
  <name>Drydock: scenarios</name>
  <description>All that the command line has. It has no classes of its own; most projects need only drydock-scenarios-core.</description>

  <properties>
    <!-- ./drydock names another, which it moves away after the build. -->
    <application.folder>application</application.folder>
  </properties>

  <dependencies>
    <dependency>
      <groupId>dev.drydock</groupId>
      <artifactId>drydock-cli</artifactId>
    </dependency>
  </dependencies>

  <build>
    <!-- Not target/classes, where a checkout may still have the classes that are now in core and cli. -->
    <outputDirectory>${project.build.directory}/no-classes</outputDirectory>
    <resources>
      <resource>
        <directory>..</directory>
        <includes>
          <include>LICENSE</include>
        </includes>
        <targetPath>META-INF</targetPath>
      </resource>
    </resources>
    <plugins>
      <!-- Everything that ./drydock puts on the class path, in one folder. -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <id>application</id>
            <phase>package</phase>
            <goals>
              <goal>copy-dependencies</goal>
            </goals>
            <configuration>
              <includeScope>runtime</includeScope>
              <outputDirectory>${project.build.directory}/${application.folder}</outputDirectory>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>exec-maven-plugin</artifactId>
        <version>3.8.1</version>
        <executions>
          <execution>
            <id>quick-starts</id>
            <phase>package</phase>
            <goals>
              <goal>java</goal>
            </goals>
            <configuration>
              <mainClass>dev.drydock.build.ModernJar</mainClass>
              <includeProjectDependencies>false</includeProjectDependencies>
              <includePluginDependencies>true</includePluginDependencies>
              <arguments>
                <argument>${project.build.directory}/${application.folder}/picocli-${picocli.version}.jar</argument>
                <argument>${project.build.directory}/${application.folder}/commons-math3-${commons-math.version}.jar</argument>
              </arguments>
            </configuration>
          </execution>
        </executions>
        <dependencies>
          <dependency>
            <groupId>dev.drydock</groupId>
            <artifactId>drydock-build</artifactId>
            <version>${project.version}</version>
          </dependency>
        </dependencies>
      </plugin>
    </plugins>
  </build>
</project>
