<configuration>
  <appender name="stdout" class="ch.qos.logback.core.ConsoleAppender">
    <encoder>
      <pattern>%relative %-5level %logger{0} [%thread]: %msg%n%ex{3}</pattern>
    </encoder>
  </appender>
  <logger name="parley" level="INFO"/>
  <root level="OFF">
    <appender-ref ref="stdout"/>
  </root>
</configuration>
