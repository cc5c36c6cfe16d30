# The context is packaging/target.
FROM eclipse-temurin:25-jre
ADD totemic.tar.gz /opt/
RUN mv /opt/totemic-* /opt/totemic && /opt/totemic/totemic class-archive
USER 10001:10001
ENTRYPOINT ["/opt/totemic/totemic"]
