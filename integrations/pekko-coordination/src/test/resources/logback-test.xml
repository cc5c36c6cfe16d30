<configuration>
  <appender name="stdout" class="ch.qos.logback.core.ConsoleAppender">
    <encoder><pattern>%d{HH:mm:ss.SSS} %-5level %logger - %msg%n</pattern></encoder>
  </appender>
  <!-- The test of a taken port would bring its stack trace. -->
  <logger name="org.apache.pekko.io.TcpListener" level="OFF"/>
  <logger name="io.totemic.coordination.PekkoClusterRounds" level="INFO"/>
  <root level="WARN"><appender-ref ref="stdout"/></root>
</configuration>
