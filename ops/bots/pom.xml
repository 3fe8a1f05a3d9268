<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.lockstep</groupId><artifactId>lockstep</artifactId><version>0.7.0</version><relativePath>../../pom.xml</relativePath></parent>
  <artifactId>bots</artifactId>
  <name>Lockstep bots</name>
  <description>Runs and supervises Python bots, and runs calculation workers on a live cell.</description>

  <dependencies>
    <dependency><groupId>io.lockstep</groupId><artifactId>archive-tools</artifactId></dependency>
    <dependency><groupId>io.lockstep</groupId><artifactId>backtest</artifactId></dependency>
    <dependency><groupId>io.lockstep</groupId><artifactId>codecs</artifactId></dependency>
    <dependency><groupId>io.lockstep</groupId><artifactId>commands</artifactId></dependency>
    <dependency><groupId>io.lockstep</groupId><artifactId>edge</artifactId></dependency>
    <dependency><groupId>io.lockstep</groupId><artifactId>events</artifactId></dependency>
    <dependency><groupId>io.lockstep</groupId><artifactId>observer</artifactId></dependency>
    <dependency><groupId>io.lockstep</groupId><artifactId>gateway-ingress</artifactId></dependency>
    <dependency><groupId>io.lockstep</groupId><artifactId>history</artifactId></dependency>
    <dependency><groupId>io.lockstep</groupId><artifactId>process</artifactId></dependency>
    <dependency><groupId>io.lockstep</groupId><artifactId>python</artifactId></dependency>
    <dependency><groupId>io.lockstep</groupId><artifactId>state-machine</artifactId></dependency>
    <dependency><groupId>io.lockstep</groupId><artifactId>strategies</artifactId></dependency>
    <dependency><groupId>io.lockstep</groupId><artifactId>testkit</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.agrona</groupId><artifactId>agrona</artifactId></dependency>
    <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-databind</artifactId></dependency>
    <dependency><groupId>com.typesafe</groupId><artifactId>config</artifactId></dependency>
    <dependency><groupId>info.picocli</groupId><artifactId>picocli</artifactId></dependency>
    <dependency><groupId>io.prometheus</groupId><artifactId>simpleclient</artifactId></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId></dependency>
  </dependencies>
</project>
