<!-- The tests need Logback only for its MDC. -->
<configuration>
  <root level="OFF"/>
</configuration>
