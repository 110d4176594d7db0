<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.drydock</groupId>
    <artifactId>drydock-kraft-parent</artifactId>
    <version>0.6.0</version>
    <relativePath>../parent-pom.xml</relativePath>
  </parent>
  <artifactId>drydock-kraft-old</artifactId>
  <name>Drydock: an old KRaft as a guest</name>

  <properties>
    <!-- The example shows bugs of this version. -->
    <kraft.version>3.5.1</kraft.version>
    <shared>${project.build.directory}/shared</shared>
  </properties>

  <build>
    <plugins>
      <plugin>
        <!-- Copies the adapter, with the names that Kafka used then. -->
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-antrun-plugin</artifactId>
        <version>3.2.0</version>
        <executions>
          <execution>
            <phase>generate-sources</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target>
                <sync todir="${shared}/dev/example/kraft/old">
                  <fileset dir="${project.basedir}/../src/main/java/dev/example/kraft" excludes="Shim.java,package-info.java"/>
                </sync>
                <replace dir="${shared}" replacefilterfile="${project.basedir}/renamed.properties" encoding="UTF-8"/>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-compiler-plugin</artifactId>
        <executions>
          <execution>
            <id>default-compile</id>
            <configuration>
              <compileSourceRoots>
                <root>${project.build.sourceDirectory}</root>
                <root>${shared}</root>
              </compileSourceRoots>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
