<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
  xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.locker</groupId>
    <artifactId>locker-parent</artifactId>
    <version>0.1.0-SNAPSHOT</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>

  <artifactId>locker-fuzz</artifactId>
  <name>Locker fuzz tests</name>
  <description>Any bytes for whatever reads bytes.</description>

  <properties>
    <maven.test.skip>${test.plain}</maven.test.skip>
    <module.name>io.locker.fuzz</module.name>
    <doclint.packages>io.locker.fuzz</doclint.packages>
    <maven.deploy.skip>true</maven.deploy.skip>
    <!-- Tests only: there is nothing to install. -->
    <maven.install.skip>true</maven.install.skip>
    <!-- How long each test fuzzes with -Pfuzz. -->
    <fuzz.time>10m</fuzz.time>
    <fuzz.includes>io.locker.**:io.netty.handler.codec.http.**:com.fasterxml.jackson.core.**</fuzz.includes>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.locker</groupId>
      <artifactId>locker-core</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.locker</groupId>
      <artifactId>locker-wire</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.locker</groupId>
      <artifactId>locker-nis</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.locker</groupId>
      <artifactId>locker-redis</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.locker</groupId>
      <artifactId>locker-remote</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.locker</groupId>
      <artifactId>locker-kubernetes</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.locker</groupId>
      <artifactId>locker-zookeeper</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.locker</groupId>
      <artifactId>locker-etcd</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.locker</groupId>
      <artifactId>locker-test-support</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.locker</groupId>
      <artifactId>locker-server</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.code-intelligence</groupId>
      <artifactId>jazzer-junit</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.assertj</groupId>
      <artifactId>assertj-core</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <!-- Jazzer prints a line for each class that it instruments. -->
          <redirectTestOutputToFile>${test.quiet}</redirectTestOutputToFile>
          <!-- Jazzer measures what our own code does, and follows what the libraries compare. -->
          <systemPropertyVariables>
            <jazzer.instrumentation_includes>${fuzz.includes}</jazzer.instrumentation_includes>
          </systemPropertyVariables>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <configuration>
          <skipIfEmpty>true</skipIfEmpty>
        </configuration>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <!-- Looks for faults with inputs of Jazzer's making, for ${fuzz.time} in each test. -->
      <id>fuzz</id>
      <properties>
        <test.jvm.compiler />
        <test.plain>false</test.plain>
        <test.excludedGroups>slow</test.excludedGroups>
        <test.hangSeconds>0</test.hangSeconds>
      </properties>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-surefire-plugin</artifactId>
            <configuration>
              <!-- Jazzer fuzzes one test in the life of a process. -->
              <reuseForks>false</reuseForks>
              <forkedProcessTimeoutInSeconds>0</forkedProcessTimeoutInSeconds>
              <groups>jazzer</groups>
              <properties>
                <configurationParameters>
                  <!-- For one input, by Jazzer; JUnit would count it for all of them. -->
                  junit.jupiter.execution.timeout.mode = disabled
                  junit.jupiter.execution.timeout.default = 10 s
                  junit.jupiter.execution.parallel.enabled = false
                  junit.jupiter.extensions.autodetection.enabled = false
                </configurationParameters>
              </properties>
              <environmentVariables>
                <JAZZER_FUZZ>1</JAZZER_FUZZ>
                <JAZZER_MAX_DURATION>${fuzz.time}</JAZZER_MAX_DURATION>
              </environmentVariables>
            </configuration>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
