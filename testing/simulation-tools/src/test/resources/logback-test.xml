<!-- Tests that read the log add an appender of their own. -->
<configuration>
  <root level="OFF"/>
</configuration>
