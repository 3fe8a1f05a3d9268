<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.lockstep</groupId><artifactId>lockstep</artifactId><version>0.7.0</version></parent>
  <artifactId>gateway-ingress</artifactId>
  <name>Lockstep ingress gateway</name>
  <description>Everything that enters the log from outside.</description>

  <dependencies>
    <dependency><groupId>io.lockstep</groupId><artifactId>codecs</artifactId></dependency>
    <dependency><groupId>io.lockstep</groupId><artifactId>commands</artifactId></dependency>
    <dependency><groupId>io.lockstep</groupId><artifactId>state-machine</artifactId></dependency>
    <dependency><groupId>io.lockstep</groupId><artifactId>process</artifactId></dependency>
    <dependency><groupId>org.agrona</groupId><artifactId>agrona</artifactId></dependency>
    <dependency><groupId>io.aeron</groupId><artifactId>aeron-driver</artifactId></dependency>
    <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-core</artifactId></dependency>
    <dependency><groupId>io.netty</groupId><artifactId>netty-codec-http</artifactId></dependency>
    <dependency><groupId>com.typesafe</groupId><artifactId>config</artifactId></dependency>
    <dependency><groupId>info.picocli</groupId><artifactId>picocli</artifactId></dependency>
    <dependency><groupId>io.prometheus</groupId><artifactId>simpleclient</artifactId></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId></dependency>
    <dependency><groupId>io.lockstep</groupId><artifactId>services</artifactId><scope>test</scope></dependency>
  </dependencies>
</project>
