<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
  xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.locker</groupId>
    <artifactId>locker-parent</artifactId>
    <version>0.1.0-SNAPSHOT</version>
  </parent>

  <artifactId>locker-integrations</artifactId>
  <packaging>pom</packaging>
  <name>Locker's integrations</name>
  <description>The parent POM of the framework integrations. The root POM lists the modules.</description>

  <properties>
    <test.secondRuns>1</test.secondRuns>
    <doclint.packages>${module.name}</doclint.packages>

    <!-- The oldest supported Spring Boot, against which all is compiled, and the versions that go with it. -->
    <boot.version>3.5.16</boot.version>
    <aspectj.version>1.9.27</aspectj.version>
    <flyway.version>11.7.2</flyway.version>
    <jakarta-annotation.version>2.1.1</jakarta-annotation.version>
    <jakarta-servlet.version>6.0.0</jakarta-servlet.version>
    <liquibase.version>4.31.1</liquibase.version>
    <micrometer.version>1.15.7</micrometer.version>
    <r2dbc-mariadb.version>1.3.0</r2dbc-mariadb.version>
    <r2dbc-pool.version>1.0.2.RELEASE</r2dbc-pool.version>
    <r2dbc-postgresql.version>1.0.9.RELEASE</r2dbc-postgresql.version>
    <r2dbc-spi.version>1.0.0.RELEASE</r2dbc-spi.version>
    <reactor.version>3.7.14</reactor.version>
    <spring.version>6.2.19</spring.version>
    <spring-data.version>3.5.7</spring-data.version>
    <spring-retry.version>2.0.13</spring-retry.version>
    <spring-security.version>6.5.7</spring-security.version>

    <!-- The newest Spring Boot, on which the tests run, and its Servlet API. -->
    <newest-boot.version>4.2.1</newest-boot.version>
    <newest-servlet.version>6.1.0</newest-servlet.version>

    <!-- Code that is compiled against 1.11 does not link with the versions of Spring Boot 3.5 to 4.1. -->
    <coroutines.version>1.10.2</coroutines.version>
    <kotlin.version>2.5.0</kotlin.version>
    <shedlock.version>7.12.0</shedlock.version>
    <shedlock-suite.version>6.6.1</shedlock-suite.version>
    <spring-integration.version>7.2.1</spring-integration.version>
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
