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
  <artifactId>drydock-lab</artifactId>
  <name>Drydock: lab</name>
  <description>The whole lab in one web page: dist/lab.html.</description>

  <properties>
    <!-- People get the page; the jar is only a step on the way. -->
    <maven.source.skip>true</maven.source.skip>
    <maven.javadoc.skip>true</maven.javadoc.skip>
  </properties>

  <dependencies>
    <!-- Only so that its script is built before. -->
    <dependency>
      <groupId>dev.drydock</groupId>
      <artifactId>drydock-editor</artifactId>
      <version>${project.version}</version>
      <type>pom</type>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>dev.drydock</groupId>
      <artifactId>drydock-player</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.drydock</groupId>
      <artifactId>drydock-build</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>org.teavm</groupId>
      <artifactId>teavm-tooling</artifactId>
      <version>${teavm.version}</version>
    </dependency>
    <dependency>
      <groupId>org.teavm</groupId>
      <artifactId>teavm-classlib</artifactId>
      <version>${teavm.version}</version>
    </dependency>
    <dependency>
      <groupId>org.teavm</groupId>
      <artifactId>teavm-jso</artifactId>
      <version>${teavm.version}</version>
    </dependency>
    <dependency>
      <groupId>org.tukaani</groupId>
      <artifactId>xz</artifactId>
      <version>${xz.version}</version>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>exec-maven-plugin</artifactId>
        <version>3.8.1</version>
        <executions>
          <execution>
            <id>page</id>
            <!-- Before the tests, which open the page. -->
            <phase>process-test-classes</phase>
            <goals>
              <goal>exec</goal>
            </goals>
            <configuration>
              <skip>${skip.products}</skip>
              <executable>${java.home}/bin/java</executable>
              <arguments>
                <argument>${optimizing.jvm.args}</argument>
                <!-- Only Linux has huge pages. -->
                <argument>-XX:+IgnoreUnrecognizedVMOptions</argument>
                <argument>-XX:+UseTransparentHugePages</argument>
                <!-- The compiler keeps 1.8 GB. With an old generation that is hardly larger, up to a third of its time is garbage collection. -->
                <argument>-Xmx5g</argument>
                <argument>-Xmn1500m</argument>
                <argument>-Xms5g</argument>
                <argument>-XX:MetaspaceSize=256m</argument>
                <argument>-Decharts.version=${echarts.version}</argument>
                <argument>-classpath</argument>
                <classpath/>
                <argument>dev.drydock.lab.build.LabBuild</argument>
                <argument>${maven.multiModuleProjectDirectory}</argument>
                <argument>${project.build.directory}</argument>
              </arguments>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <!-- Without tests, the jar with the browser of the reports' tests does not exist. -->
      <id>tests</id>
      <activation>
        <property>
          <name>!maven.test.skip</name>
        </property>
      </activation>
      <dependencies>
        <dependency>
          <groupId>dev.drydock</groupId>
          <artifactId>drydock-reports</artifactId>
          <type>test-jar</type>
          <scope>test</scope>
          <exclusions>
            <exclusion>
              <groupId>*</groupId>
              <artifactId>*</artifactId>
            </exclusion>
          </exclusions>
        </dependency>
        <!-- For drydock view, which serves the page. -->
        <dependency>
          <groupId>dev.drydock</groupId>
          <artifactId>drydock-cli</artifactId>
          <scope>test</scope>
          <!-- The player brings these. From here they would reorder the class path, for which Maven compiles again. -->
          <exclusions>
            <exclusion>
              <groupId>tools.jackson.core</groupId>
              <artifactId>*</artifactId>
            </exclusion>
            <exclusion>
              <groupId>com.fasterxml.jackson.core</groupId>
              <artifactId>jackson-annotations</artifactId>
            </exclusion>
            <exclusion>
              <groupId>org.hdrhistogram</groupId>
              <artifactId>*</artifactId>
            </exclusion>
            <exclusion>
              <groupId>commons-codec</groupId>
              <artifactId>*</artifactId>
            </exclusion>
          </exclusions>
        </dependency>
      </dependencies>
    </profile>
    <profile>
      <!-- Its slow tests simulate every ready-made scenario, for which Java's second compiler pays for itself. -->
      <id>all</id>
      <properties>
        <surefire.jvm.args>"${optimizing.jvm.args}" -Xmx1g</surefire.jvm.args>
      </properties>
    </profile>
  </profiles>
</project>
