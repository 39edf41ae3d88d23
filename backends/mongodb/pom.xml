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

  <artifactId>locker-mongodb</artifactId>
  <name>Locker on MongoDB</name>
  <description>The MongoDB backend and its guards.</description>

  <properties>
    <test.secondRuns>1</test.secondRuns>
    <!-- The server needs two processors for a hundred clients. -->
    <test.alone>test</test.alone>
    <test.aloneTags>alone,crowd</test.aloneTags>
    <module.name>io.locker.mongodb</module.name>
    <doclint.packages>io.locker.mongodb,io.locker.mongodb.guard</doclint.packages>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.locker</groupId>
      <artifactId>locker-core</artifactId>
    </dependency>
    <dependency>
      <groupId>io.locker</groupId>
      <artifactId>locker-guards</artifactId>
    </dependency>
    <dependency>
      <groupId>org.mongodb</groupId>
      <artifactId>mongodb-driver-sync</artifactId>
    </dependency>
    <!-- Annotations of the driver's classes, which javac wants to see. -->
    <dependency>
      <groupId>com.google.code.findbugs</groupId>
      <artifactId>jsr305</artifactId>
      <version>${jsr305.version}</version>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-jdk14</artifactId>
      <scope>test</scope>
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
