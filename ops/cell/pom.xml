<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.lockstep</groupId><artifactId>lockstep</artifactId><version>0.7.0</version><relativePath>../../pom.xml</relativePath></parent>
  <artifactId>cell</artifactId>
  <name>Lockstep cell</name>
  <description>Starts a whole cell and its parts, and audits it: the class path of the shipped tools.</description>

  <properties>
    <!-- A test is a sequence of waits that each have a limit. -->
    <test.timeout>5 m</test.timeout>
  </properties>

  <dependencies>
    <dependency><groupId>io.lockstep</groupId><artifactId>cli</artifactId></dependency>
    <dependency><groupId>io.lockstep</groupId><artifactId>codecs</artifactId></dependency>
    <dependency><groupId>io.lockstep</groupId><artifactId>events</artifactId></dependency>
    <dependency><groupId>io.lockstep</groupId><artifactId>state-machine</artifactId></dependency>
    <dependency><groupId>io.lockstep</groupId><artifactId>strategies</artifactId></dependency>
    <dependency><groupId>io.lockstep</groupId><artifactId>process</artifactId></dependency>
    <dependency><groupId>io.lockstep</groupId><artifactId>cluster-node</artifactId></dependency>
    <dependency><groupId>io.lockstep</groupId><artifactId>gateway-ingress</artifactId></dependency>
    <dependency><groupId>io.lockstep</groupId><artifactId>archive-tools</artifactId></dependency>
    <dependency><groupId>io.lockstep</groupId><artifactId>market-files</artifactId></dependency>
    <dependency><groupId>io.lockstep</groupId><artifactId>firm-risk</artifactId></dependency>
    <dependency><groupId>io.lockstep</groupId><artifactId>gateway-egress</artifactId></dependency>
    <dependency><groupId>io.lockstep</groupId><artifactId>observer</artifactId></dependency>
    <dependency><groupId>io.lockstep</groupId><artifactId>edge</artifactId></dependency>
    <dependency><groupId>io.lockstep</groupId><artifactId>venue-simulator</artifactId></dependency>
    <dependency><groupId>io.lockstep</groupId><artifactId>backtest</artifactId></dependency>
    <dependency><groupId>io.lockstep</groupId><artifactId>bots</artifactId></dependency>
    <dependency><groupId>io.lockstep</groupId><artifactId>python</artifactId></dependency>
    <dependency><groupId>io.lockstep</groupId><artifactId>history</artifactId></dependency>
    <dependency><groupId>org.agrona</groupId><artifactId>agrona</artifactId></dependency>
    <dependency><groupId>io.aeron</groupId><artifactId>aeron-driver</artifactId></dependency>
    <dependency><groupId>io.aeron</groupId><artifactId>aeron-cluster</artifactId></dependency>
    <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-core</artifactId></dependency>
    <dependency><groupId>info.picocli</groupId><artifactId>picocli</artifactId></dependency>
    <dependency><groupId>io.dropwizard.metrics</groupId><artifactId>metrics-core</artifactId></dependency>
    <dependency><groupId>org.jline</groupId><artifactId>jline-terminal</artifactId></dependency>
    <dependency><groupId>org.hdrhistogram</groupId><artifactId>HdrHistogram</artifactId></dependency>
    <dependency><groupId>org.xerial.snappy</groupId><artifactId>snappy-java</artifactId></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId></dependency>
    <dependency><groupId>io.lockstep</groupId><artifactId>services</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.lockstep</groupId><artifactId>testkit</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.apache.curator</groupId><artifactId>curator-test</artifactId><scope>test</scope></dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <!-- ClassPathTest reads it. -->
            <id>class-path</id>
            <phase>generate-test-resources</phase>
            <goals><goal>build-classpath</goal></goals>
            <configuration>
              <includeScope>runtime</includeScope>
              <outputFile>${project.build.directory}/classpath.txt</outputFile>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
