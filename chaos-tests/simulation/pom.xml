<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.lockstep</groupId><artifactId>lockstep</artifactId><version>0.7.0</version><relativePath>../../pom.xml</relativePath></parent>
  <artifactId>simulation</artifactId>
  <name>Lockstep simulation</name>
  <description>Engine, gateways and venue on one thread in virtual time, and beside a model of the engine.</description>

  <properties>
    <!-- With less inlining, C2 spends less time on compiling whole cells. -->
    <test.jit>-XX:FreqInlineSize=120 -XX:InlineSmallCode=1000 -XX:MaxInlineLevel=9</test.jit>
    <test.timeout>5 m</test.timeout>
  </properties>

  <dependencies>
    <dependency><groupId>io.lockstep</groupId><artifactId>codecs</artifactId></dependency>
    <dependency><groupId>io.lockstep</groupId><artifactId>state-machine</artifactId></dependency>
    <dependency><groupId>io.lockstep</groupId><artifactId>strategies</artifactId></dependency>
    <dependency><groupId>io.lockstep</groupId><artifactId>commands</artifactId></dependency>
    <dependency><groupId>io.lockstep</groupId><artifactId>process</artifactId></dependency>
    <dependency><groupId>io.lockstep</groupId><artifactId>gateway-ingress</artifactId></dependency>
    <dependency><groupId>io.lockstep</groupId><artifactId>firm-risk</artifactId></dependency>
    <dependency><groupId>io.lockstep</groupId><artifactId>gateway-egress</artifactId></dependency>
    <dependency><groupId>io.lockstep</groupId><artifactId>observer</artifactId></dependency>
    <dependency><groupId>io.lockstep</groupId><artifactId>events</artifactId></dependency>
    <dependency><groupId>io.lockstep</groupId><artifactId>venue-simulator</artifactId></dependency>
    <dependency><groupId>io.lockstep</groupId><artifactId>cell</artifactId></dependency>
    <dependency><groupId>io.lockstep</groupId><artifactId>services</artifactId></dependency>
    <dependency><groupId>org.agrona</groupId><artifactId>agrona</artifactId></dependency>
    <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-core</artifactId></dependency>
    <dependency><groupId>io.netty</groupId><artifactId>netty-codec-http</artifactId></dependency>
    <dependency><groupId>info.picocli</groupId><artifactId>picocli</artifactId></dependency>
    <dependency><groupId>io.lockstep</groupId><artifactId>backtest</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.lockstep</groupId><artifactId>testkit</artifactId></dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin><artifactId>maven-dependency-plugin</artifactId></plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <!-- JaCoCo and PIT, for ops/launcher/mutation.sh and the program in src/strength. -->
      <id>strength</id>
      <dependencies>
        <dependency><groupId>org.pitest</groupId><artifactId>pitest</artifactId><version>${pitest.version}</version><scope>test</scope></dependency>
        <dependency><groupId>org.jacoco</groupId><artifactId>org.jacoco.core</artifactId><version>${jacoco.version}</version><scope>test</scope></dependency>
      </dependencies>
    </profile>
  </profiles>
</project>
