<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
  xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.locker</groupId>
    <artifactId>locker-integrations</artifactId>
    <version>0.1.0-SNAPSHOT</version>
  </parent>

  <artifactId>locker-quarkus</artifactId>
  <name>Locker for Quarkus</name>
  <description>A Locker bean, a health check and @Locked for Quarkus applications.</description>

  <properties>
    <module.name>io.locker.quarkus</module.name>

    <!-- The versions of Quarkus 3.33. -->
    <agroal.version>3.0.1</agroal.version>
    <cdi.version>4.1.0</cdi.version>
    <jboss-logging.version>3.6.2.Final</jboss-logging.version>
    <jboss-transaction-spi.version>8.0.0.Final</jboss-transaction-spi.version>
    <jta.version>2.0.1</jta.version>
    <microprofile-config.version>3.1</microprofile-config.version>
    <microprofile-health.version>4.0.1</microprofile-health.version>
    <narayana.version>7.3.3.Final</narayana.version>
    <smallrye-common.version>2.15.0</smallrye-common.version>
    <smallrye-config.version>3.16.0</smallrye-config.version>

    <osgi-versioning.version>1.1.2</osgi-versioning.version>
    <quarkus.version>3.33.2</quarkus.version>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.locker</groupId>
      <artifactId>locker-guards</artifactId>
    </dependency>
    <!-- Only for locker.use=data-source. The application adds the backend that it uses. -->
    <dependency>
      <groupId>io.locker</groupId>
      <artifactId>locker-jdbc</artifactId>
      <optional>true</optional>
    </dependency>
    <dependency>
      <groupId>jakarta.enterprise</groupId>
      <artifactId>jakarta.enterprise.cdi-api</artifactId>
      <version>${cdi.version}</version>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>jakarta.transaction</groupId>
      <artifactId>jakarta.transaction-api</artifactId>
      <version>${jta.version}</version>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>org.eclipse.microprofile.config</groupId>
      <artifactId>microprofile-config-api</artifactId>
      <version>${microprofile-config.version}</version>
      <scope>provided</scope>
    </dependency>
    <!-- Each application on Quarkus has it. It knows the source and the profile of a property. -->
    <dependency>
      <groupId>io.smallrye.config</groupId>
      <artifactId>smallrye-config-core</artifactId>
      <version>${smallrye-config.version}</version>
      <scope>provided</scope>
    </dependency>
    <!-- Only for @LockedJob. -->
    <dependency>
      <groupId>io.quarkus</groupId>
      <artifactId>quarkus-scheduler-api</artifactId>
      <version>${quarkus.version}</version>
      <scope>provided</scope>
      <exclusions>
        <exclusion>
          <groupId>*</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <!-- The scheduler of Quarkus brings these two, with which it reads a schedule. -->
    <dependency>
      <groupId>io.quarkus</groupId>
      <artifactId>quarkus-scheduler-common</artifactId>
      <version>${quarkus.version}</version>
      <scope>provided</scope>
      <exclusions>
        <exclusion>
          <groupId>*</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>com.cronutils</groupId>
      <artifactId>cron-utils</artifactId>
      <version>9.2.1</version>
      <scope>provided</scope>
    </dependency>
    <!-- Not "provided", because Quarkus warns of an annotation that it cannot find. The API alone starts nothing. -->
    <dependency>
      <groupId>org.eclipse.microprofile.health</groupId>
      <artifactId>microprofile-health-api</artifactId>
      <version>${microprofile-health.version}</version>
    </dependency>
    <!-- The compiler warns if it cannot read the annotations in MicroProfile's packages. -->
    <dependency>
      <groupId>org.osgi</groupId>
      <artifactId>org.osgi.annotation.versioning</artifactId>
      <version>${osgi-versioning.version}</version>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>io.locker</groupId>
      <artifactId>locker-test</artifactId>
      <version>${project.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.h2database</groupId>
      <artifactId>h2</artifactId>
      <scope>test</scope>
    </dependency>
    <!-- The scheduler reads durations with it. -->
    <dependency>
      <groupId>io.quarkus</groupId>
      <artifactId>quarkus-core</artifactId>
      <version>${quarkus.version}</version>
      <scope>test</scope>
      <exclusions>
        <exclusion>
          <groupId>*</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <!-- The converters in quarkus-core do not load without it. -->
    <dependency>
      <groupId>io.smallrye.common</groupId>
      <artifactId>smallrye-common-net</artifactId>
      <version>${smallrye-common.version}</version>
      <scope>test</scope>
    </dependency>
    <!-- The transaction manager and the pool of Quarkus. -->
    <dependency>
      <groupId>org.jboss.narayana.jta</groupId>
      <artifactId>narayana-jta</artifactId>
      <version>${narayana.version}</version>
      <scope>test</scope>
      <exclusions>
        <exclusion>
          <groupId>*</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>org.jboss.logging</groupId>
      <artifactId>jboss-logging</artifactId>
      <version>${jboss-logging.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.jboss</groupId>
      <artifactId>jboss-transaction-spi</artifactId>
      <version>${jboss-transaction-spi.version}</version>
      <scope>test</scope>
      <exclusions>
        <exclusion>
          <groupId>*</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>io.agroal</groupId>
      <artifactId>agroal-pool</artifactId>
      <version>${agroal.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.agroal</groupId>
      <artifactId>agroal-narayana</artifactId>
      <version>${agroal.version}</version>
      <scope>test</scope>
      <exclusions>
        <exclusion>
          <groupId>*</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
  </dependencies>
</project>
