<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.lockstep</groupId><artifactId>lockstep</artifactId><version>0.7.0</version><relativePath>../../pom.xml</relativePath></parent>
  <artifactId>lint</artifactId>
  <name>Lockstep lint</name>
  <description>Runs Error Prone and NullAway on the sources of all modules.</description>

  <properties>
    <!-- The two tools ask for different versions of their libraries, none of which is shipped. -->
    <enforcer.skipRules>dependencyConvergence</enforcer.skipRules>
    <!-- Error Prone needs the access to javac that this file grants. -->
    <lockstep.jvm>"@${maven.multiModuleProjectDirectory}/.mvn/jvm.config"</lockstep.jvm>
  </properties>

  <dependencies>
    <dependency><groupId>com.google.errorprone</groupId><artifactId>error_prone_core</artifactId><version>${errorprone.version}</version><scope>test</scope></dependency>
    <dependency><groupId>com.uber.nullaway</groupId><artifactId>nullaway</artifactId><version>${nullaway.version}</version><scope>test</scope></dependency>
  </dependencies>
</project>
