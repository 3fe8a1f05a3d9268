<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.lockstep</groupId><artifactId>lockstep</artifactId><version>0.7.0</version><relativePath>../../pom.xml</relativePath></parent>
  <artifactId>benchmarks</artifactId>
  <name>Lockstep benchmarks</name>
  <description>What it takes and how long: engine, cluster, replay, venue, gateway, failover, durability.</description>

  <properties>
    <test.jit>-XX:+TieredCompilation</test.jit>
  </properties>

  <dependencies>
    <dependency><groupId>io.lockstep</groupId><artifactId>codecs</artifactId></dependency>
    <dependency><groupId>io.lockstep</groupId><artifactId>state-machine</artifactId></dependency>
    <dependency><groupId>io.lockstep</groupId><artifactId>process</artifactId></dependency>
    <dependency><groupId>io.lockstep</groupId><artifactId>cluster-node</artifactId></dependency>
    <dependency><groupId>io.lockstep</groupId><artifactId>archive-tools</artifactId></dependency>
    <dependency><groupId>io.lockstep</groupId><artifactId>market-files</artifactId></dependency>
    <dependency><groupId>io.lockstep</groupId><artifactId>gateway-ingress</artifactId></dependency>
    <dependency><groupId>io.lockstep</groupId><artifactId>gateway-egress</artifactId></dependency>
    <dependency><groupId>io.lockstep</groupId><artifactId>venue-simulator</artifactId></dependency>
    <dependency><groupId>io.lockstep</groupId><artifactId>cell</artifactId></dependency>
    <dependency><groupId>io.lockstep</groupId><artifactId>backtest</artifactId></dependency>
    <dependency><groupId>io.lockstep</groupId><artifactId>strategies</artifactId></dependency>
    <dependency><groupId>io.lockstep</groupId><artifactId>chaos-tests</artifactId></dependency>
    <dependency><groupId>io.lockstep</groupId><artifactId>commands</artifactId></dependency>
    <dependency><groupId>io.lockstep</groupId><artifactId>edge</artifactId></dependency>
    <dependency><groupId>io.lockstep</groupId><artifactId>events</artifactId></dependency>
    <dependency><groupId>io.lockstep</groupId><artifactId>connect</artifactId></dependency>
    <dependency><groupId>io.lockstep</groupId><artifactId>services</artifactId></dependency>
    <dependency><groupId>io.lockstep</groupId><artifactId>testkit</artifactId></dependency>
    <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka-clients</artifactId></dependency>
    <dependency><groupId>org.postgresql</groupId><artifactId>postgresql</artifactId></dependency>
    <dependency><groupId>org.agrona</groupId><artifactId>agrona</artifactId></dependency>
    <dependency><groupId>io.aeron</groupId><artifactId>aeron-client</artifactId></dependency>
    <dependency><groupId>io.aeron</groupId><artifactId>aeron-driver</artifactId></dependency>
    <dependency><groupId>io.aeron</groupId><artifactId>aeron-archive</artifactId></dependency>
    <dependency><groupId>io.aeron</groupId><artifactId>aeron-cluster</artifactId></dependency>
    <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-core</artifactId></dependency>
    <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-databind</artifactId></dependency>
    <dependency><groupId>io.netty</groupId><artifactId>netty-codec-http</artifactId></dependency>
    <dependency><groupId>info.picocli</groupId><artifactId>picocli</artifactId></dependency>
    <dependency><groupId>org.hdrhistogram</groupId><artifactId>HdrHistogram</artifactId></dependency>
    <dependency><groupId>org.ta4j</groupId><artifactId>ta4j-core</artifactId></dependency>
    <!-- The peer of bench orders. Its threads, thread affinity and journal are not used. -->
    <dependency>
      <groupId>exchange.core2</groupId><artifactId>exchange-core</artifactId><version>0.5.3</version>
      <exclusions>
        <exclusion><groupId>net.openhft</groupId><artifactId>affinity</artifactId></exclusion>
        <exclusion><groupId>net.openhft</groupId><artifactId>chronicle-threads</artifactId></exclusion>
        <exclusion><groupId>net.openhft</groupId><artifactId>compiler</artifactId></exclusion>
        <exclusion><groupId>org.lz4</groupId><artifactId>lz4-java</artifactId></exclusion>
        <exclusion><groupId>org.jetbrains</groupId><artifactId>annotations</artifactId></exclusion>
      </exclusions>
    </dependency>
    <dependency><groupId>org.openjdk.jmh</groupId><artifactId>jmh-core</artifactId></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId></dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <artifactId>maven-compiler-plugin</artifactId>
        <configuration>
          <annotationProcessorPaths>
            <!-- Writes the classes that JMH runs the benchmarks through. -->
            <path><groupId>org.openjdk.jmh</groupId><artifactId>jmh-generator-annprocess</artifactId><version>${jmh.version}</version></path>
          </annotationProcessorPaths>
        </configuration>
      </plugin>
      <plugin>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <environmentVariables>
            <!-- Testcontainers needs no image of its own then, so no registry. -->
            <TESTCONTAINERS_RYUK_DISABLED>true</TESTCONTAINERS_RYUK_DISABLED>
            <TESTCONTAINERS_CHECKS_DISABLE>true</TESTCONTAINERS_CHECKS_DISABLE>
            <TESTCONTAINERS_HOST_OVERRIDE>localhost</TESTCONTAINERS_HOST_OVERRIDE>
          </environmentVariables>
        </configuration>
      </plugin>
      <plugin><artifactId>maven-dependency-plugin</artifactId></plugin>
    </plugins>
  </build>
</project>
