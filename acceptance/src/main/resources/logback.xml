<?xml version="1.0" encoding="UTF-8"?>
<!-- What tries whole hosts tells of its progress itself: only what goes wrong is logged. -->
<configuration>
  <!-- Tests have the services on their class path, and so a second logback.xml. Logback would warn of it. -->
  <statusListener class="ch.qos.logback.core.status.NopStatusListener"/>
  <appender name="STDERR" class="ch.qos.logback.core.ConsoleAppender">
    <target>System.err</target>
    <encoder>
      <pattern>%-5level %logger{0}: %msg%n</pattern>
    </encoder>
  </appender>
  <!-- Each injected fault would print stack traces. -->
  <logger name="org.apache.zookeeper.ClientCnxn" level="ERROR"/>
  <root level="WARN">
    <appender-ref ref="STDERR"/>
  </root>
</configuration>
