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

  <artifactId>locker-etcd</artifactId>
  <name>Locker on etcd</name>
  <description>The etcd backend and its guard.</description>

  <properties>
    <test.secondRuns>1</test.secondRuns>
    <module.name>io.locker.etcd</module.name>
    <doclint.packages>io.locker.etcd</doclint.packages>
    <proto.sources>${project.build.directory}/generated-sources/protobuf</proto.sources>
    <!-- gRPC computes much when its process starts. -->
    <test.threadsPerCore>3</test.threadsPerCore>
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
      <groupId>io.grpc</groupId>
      <artifactId>grpc-netty-shaded</artifactId>
    </dependency>
    <dependency>
      <groupId>io.grpc</groupId>
      <artifactId>grpc-protobuf</artifactId>
    </dependency>
    <dependency>
      <!-- For etcd's JSON gateway. gRPC brings it anyway. -->
      <groupId>com.google.code.gson</groupId>
      <artifactId>gson</artifactId>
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

  <build>
    <plugins>
      <plugin>
        <groupId>io.github.ascopes</groupId>
        <artifactId>protobuf-maven-plugin</artifactId>
        <executions>
          <execution>
            <id>proto</id>
            <goals>
              <goal>generate</goal>
            </goals>
            <configuration>
              <protoc>${protobuf.version}</protoc>
              <outputDirectory>${proto.sources}</outputDirectory>
              <!-- Compiled apart, see below. -->
              <registerAsCompilationRoot>false</registerAsCompilationRoot>
              <embedSourcesInClassOutputs>true</embedSourcesInClassOutputs>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-compiler-plugin</artifactId>
        <executions>
          <!-- What is generated cannot pass the gates, and is compiled apart and before the rest. -->
          <execution>
            <id>proto</id>
            <phase>process-sources</phase>
            <goals>
              <goal>compile</goal>
            </goals>
            <configuration>
              <compileSourceRoots>
                <root>${proto.sources}</root>
              </compileSourceRoots>
              <compilerArgs combine.self="override" />
              <compilerId>javac</compilerId>
              <proc>none</proc>
              <showWarnings>false</showWarnings>
              <failOnWarning>false</failOnWarning>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
