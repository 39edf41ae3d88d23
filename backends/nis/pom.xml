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

  <artifactId>locker-nis</artifactId>
  <name>Locker on NIS</name>
  <description>The NIS backend, and the NIS map of locks.</description>

  <properties>
    <test.secondRuns>1</test.secondRuns>
    <module.name>io.locker.nis</module.name>
    <!-- Each write to NIS starts several processes. -->
    <test.threadsPerCore>2</test.threadsPerCore>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.locker</groupId>
      <artifactId>locker-core</artifactId>
    </dependency>
    <dependency>
      <groupId>io.locker</groupId>
      <artifactId>locker-test-support</artifactId>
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
</project>
