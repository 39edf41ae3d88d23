<?xml version="1.0" encoding="UTF-8"?>
<!-- Logback is here for its MDC: the threads of the JDK's logging would inherit theirs. -->
<configuration>
  <appender name="file" class="ch.qos.logback.core.FileAppender">
    <file>target/tests-libraries.log</file>
    <append>false</append>
    <encoder>
      <pattern>%date %level %logger %message%n%exception{8}</pattern>
    </encoder>
  </appender>
  <root level="WARN">
    <appender-ref ref="file" />
  </root>
</configuration>
