<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.lockstep</groupId><artifactId>lockstep</artifactId><version>0.7.0</version><relativePath>../../pom.xml</relativePath></parent>
  <artifactId>edge</artifactId>
  <name>Lockstep edge</name>
  <description>A cell's HTTP API, WebSocket stream and dashboard.</description>

  <dependencies>
    <dependency><groupId>io.lockstep</groupId><artifactId>codecs</artifactId></dependency>
    <dependency><groupId>io.lockstep</groupId><artifactId>commands</artifactId></dependency>
    <dependency><groupId>io.lockstep</groupId><artifactId>process</artifactId></dependency>
    <dependency><groupId>io.lockstep</groupId><artifactId>state-machine</artifactId></dependency>
    <dependency><groupId>io.lockstep</groupId><artifactId>events</artifactId></dependency>
    <dependency><groupId>io.lockstep</groupId><artifactId>strategies</artifactId></dependency>
    <dependency><groupId>io.lockstep</groupId><artifactId>archive-tools</artifactId></dependency>
    <dependency><groupId>io.lockstep</groupId><artifactId>observer</artifactId></dependency>
    <dependency><groupId>io.lockstep</groupId><artifactId>history</artifactId></dependency>
    <dependency><groupId>org.agrona</groupId><artifactId>agrona</artifactId></dependency>
    <dependency><groupId>io.aeron</groupId><artifactId>aeron-driver</artifactId></dependency>
    <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-databind</artifactId></dependency>
    <dependency><groupId>com.github.victools</groupId><artifactId>jsonschema-generator</artifactId></dependency>
    <dependency><groupId>com.github.victools</groupId><artifactId>jsonschema-module-jackson</artifactId></dependency>
    <dependency><groupId>io.netty</groupId><artifactId>netty-codec-http</artifactId></dependency>
    <dependency><groupId>com.typesafe</groupId><artifactId>config</artifactId></dependency>
    <dependency><groupId>info.picocli</groupId><artifactId>picocli</artifactId></dependency>
    <dependency><groupId>org.bouncycastle</groupId><artifactId>bcprov-jdk18on</artifactId></dependency>
    <dependency><groupId>com.nimbusds</groupId><artifactId>nimbus-jose-jwt</artifactId></dependency>
    <dependency><groupId>com.nimbusds</groupId><artifactId>oauth2-oidc-sdk</artifactId></dependency>
    <dependency><groupId>com.h2database</groupId><artifactId>h2-mvstore</artifactId></dependency>
    <dependency><groupId>com.google.zxing</groupId><artifactId>core</artifactId></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId></dependency>
    <dependency><groupId>io.lockstep</groupId><artifactId>gateway-ingress</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.lockstep</groupId><artifactId>services</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.lockstep</groupId><artifactId>testkit</artifactId><scope>test</scope></dependency>
    <dependency>
      <groupId>com.networknt</groupId><artifactId>json-schema-validator</artifactId><scope>test</scope>
      <exclusions><exclusion><groupId>com.fasterxml.jackson.dataformat</groupId><artifactId>jackson-dataformat-yaml</artifactId></exclusion></exclusions>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>exec-maven-plugin</artifactId>
        <executions>
          <execution>
            <id>check-web</id>
            <phase>verify</phase>
            <goals><goal>exec</goal></goals>
            <configuration><executable>${project.basedir}/check-web</executable><skip>${check-web.skip}</skip></configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
