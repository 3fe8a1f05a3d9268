<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.lockstep</groupId><artifactId>lockstep</artifactId><version>0.7.0</version><relativePath>../../pom.xml</relativePath></parent>
  <artifactId>firm-risk</artifactId>
  <name>Lockstep firm risk</name>
  <description>The risk service, which divides the firm's limits among its cells.</description>

  <dependencies>
    <dependency><groupId>io.lockstep</groupId><artifactId>archive-tools</artifactId></dependency>
    <dependency><groupId>io.lockstep</groupId><artifactId>codecs</artifactId></dependency>
    <dependency><groupId>io.lockstep</groupId><artifactId>gateway-egress</artifactId></dependency>
    <dependency><groupId>io.lockstep</groupId><artifactId>observer</artifactId></dependency>
    <dependency><groupId>io.lockstep</groupId><artifactId>process</artifactId></dependency>
    <dependency><groupId>io.lockstep</groupId><artifactId>state-machine</artifactId></dependency>
    <dependency><groupId>io.lockstep</groupId><artifactId>strategies</artifactId></dependency>
    <dependency><groupId>org.agrona</groupId><artifactId>agrona</artifactId></dependency>
    <dependency><groupId>com.typesafe</groupId><artifactId>config</artifactId></dependency>
    <dependency><groupId>info.picocli</groupId><artifactId>picocli</artifactId></dependency>
    <dependency><groupId>io.prometheus</groupId><artifactId>simpleclient</artifactId></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId></dependency>
    <dependency><groupId>io.lockstep</groupId><artifactId>cluster-node</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.lockstep</groupId><artifactId>services</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.lockstep</groupId><artifactId>venue-simulator</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.lockstep</groupId><artifactId>testkit</artifactId><scope>test</scope></dependency>
  </dependencies>
</project>
