<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <groupId>io.lockstep</groupId>
  <artifactId>lockstep</artifactId>
  <version>0.4.0</version>
  <packaging>pom</packaging>
  <name>Lockstep</name>
  <description>A deterministic, replicated trading engine.</description>

  <modules>
    <module>codecs</module>
    <module>state-machine/strategy-api</module>
    <module>state-machine</module>
    <module>state-machine/strategies</module>
    <module>state-machine/events</module>
    <module>gateway-ingress/process</module>
    <module>gateway-ingress/commands</module>
    <module>gateway-ingress/python</module>
    <module>cluster-node</module>
    <module>gateway-ingress</module>
    <module>archive-tools</module>
    <module>archive-tools/market-files</module>
    <module>archive-tools/history</module>
    <module>gateway-egress/venue-simulator</module>
    <module>gateway-egress</module>
    <module>gateway-egress/observer</module>
    <module>gateway-egress/edge</module>
    <module>gateway-egress/connect</module>
    <module>gateway-egress/firm-risk</module>
    <module>ops/backtest</module>
    <module>ops/bots</module>
    <module>ops/offsite</module>
    <module>ops/cli</module>
    <module>ops/cell</module>
    <module>chaos-tests</module>
    <module>chaos-tests/services</module>
    <module>chaos-tests/simulation</module>
    <module>chaos-tests/benchmarks</module>
    <module>ops/compatibility</module>
    <module>ops/lint</module>
  </modules>

  <properties>
    <maven.compiler.release>25</maven.compiler.release>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <project.build.outputTimestamp>2026-11-01T00:00:00Z</project.build.outputTimestamp>

    <aeron.version>1.51.0</aeron.version>
    <!-- Agrona and SBE are the ones that Aeron 1.51.0 names; never another pair. -->
    <agrona.version>2.4.1</agrona.version>
    <sbe.version>1.38.1</sbe.version>
    <angus-mail.version>2.0.5</angus-mail.version>
    <arrow.version>19.0.0</arrow.version>
    <commons-io.version>2.20.0</commons-io.version>
    <config.version>1.4.9</config.version>
    <aws.version>2.59.7</aws.version>
    <aws-msk-iam.version>2.3.5</aws-msk-iam.version>
    <curator.version>5.9.0</curator.version>
    <dropwizard.version>4.1.12.1</dropwizard.version>
    <flyway.version>13.13.0</flyway.version>
    <hardwood.version>1.1.0.Beta3</hardwood.version>
    <hdrhistogram.version>2.2.2</hdrhistogram.version>
    <jackson.version>2.22.4</jackson.version>
    <jackson-annotations.version>2.22</jackson-annotations.version>
    <jedis.version>8.0.2</jedis.version>
    <jline.version>4.5.0</jline.version>
    <jmh.version>1.37</jmh.version>
    <json-schema-validator.version>2.0.8</json-schema-validator.version>
    <nimbus-jwt.version>10.10</nimbus-jwt.version>
    <nimbus-oidc.version>11.39</nimbus-oidc.version>
    <zxing.version>3.5.4</zxing.version>
    <victools.version>4.38.0</victools.version>
    <jspecify.version>1.0.1</jspecify.version>
    <jte.version>3.2.5</jte.version>
    <kafka.version>4.4.0</kafka.version>
    <logback.version>1.6.6</logback.version>
    <netty.version>4.2.20.Final</netty.version>
    <opentelemetry-proto.version>1.11.0-alpha</opentelemetry-proto.version>
    <picocli.version>4.7.7</picocli.version>
    <postgresql.version>42.7.15</postgresql.version>
    <simpleclient.version>0.16.0</simpleclient.version>
    <snappy.version>1.1.10.5</snappy.version>
    <slf4j.version>2.0.20</slf4j.version>
    <!-- 2.0.5 and newer speak to Docker 20.10 too. -->
    <testcontainers.version>2.0.5</testcontainers.version>
    <zstd.version>1.5.7-28</zstd.version>

    <!-- Public client libraries that the paper venue must work with: for tests only. -->
    <binance.spot.version>3.4.1</binance.spot.version>
    <binance.usdm.version>7.0.0</binance.usdm.version>
    <xchange.version>5.2.4</xchange.version>
    <!-- Where two of them disagree, what the newer one asks for. -->
    <bouncycastle.version>1.80</bouncycastle.version>
    <ta4j.version>0.18</ta4j.version>
    <okhttp.version>4.12.0</okhttp.version>

    <archunit.version>1.5.0</archunit.version>
    <assertj.version>3.27.7</assertj.version>
    <edn.version>0.7.1</edn.version>
    <jazzer.version>0.30.0</jazzer.version>
    <junit.version>5.14.4</junit.version>
    <log4j.version>2.25.4</log4j.version>
    <lucene.version>10.5.0</lucene.version>
    <opensearch.version>3.8.0</opensearch.version>

    <errorprone.version>2.50.0</errorprone.version>
    <forbiddenapis.version>3.11</forbiddenapis.version>
    <nullaway.version>0.14.3</nullaway.version>
    <palantir.version>2.103.0</palantir.version>

    <!-- Most tests are too short for the optimising compiler to pay off. A module whose tests compute for long overrides this. -->
    <test.jit>-XX:TieredStopAtLevel=1</test.jit>
    <test.timeout>2 m</test.timeout>
    <!-- ./lockstep test runs these with its option "long". -->
    <excludedGroups>long</excludedGroups>
    <rewrite>false</rewrite>
    <!-- What tests print is in target/surefire-reports. -->
    <maven.test.redirectTestOutputToFile>true</maven.test.redirectTestOutputToFile>
    <!-- Whether a fuzz test's JVM watches what the code does: ./lockstep fuzz wants it, the kept inputs do not need it. -->
    <jazzer.hooks>false</jazzer.hooks>
    <!-- What every JVM of ours needs to be started with: Agrona's and the archive checksum's access to the JDK. -->
    <lockstep.jvm>--add-opens=java.base/jdk.internal.misc=ALL-UNNAMED --add-opens=java.base/java.util.zip=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow --enable-native-access=ALL-UNNAMED</lockstep.jvm>
  </properties>

  <dependencyManagement>
    <dependencies>
      <dependency><groupId>io.lockstep</groupId><artifactId>codecs</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.lockstep</groupId><artifactId>strategy-api</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.lockstep</groupId><artifactId>state-machine</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.lockstep</groupId><artifactId>strategies</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.lockstep</groupId><artifactId>events</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.lockstep</groupId><artifactId>process</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.lockstep</groupId><artifactId>commands</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.lockstep</groupId><artifactId>python</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.lockstep</groupId><artifactId>cluster-node</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.lockstep</groupId><artifactId>gateway-ingress</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.lockstep</groupId><artifactId>archive-tools</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.lockstep</groupId><artifactId>market-files</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.lockstep</groupId><artifactId>history</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.lockstep</groupId><artifactId>venue-simulator</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.lockstep</groupId><artifactId>backtest</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.lockstep</groupId><artifactId>bots</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.lockstep</groupId><artifactId>observer</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.lockstep</groupId><artifactId>firm-risk</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.lockstep</groupId><artifactId>gateway-egress</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.lockstep</groupId><artifactId>edge</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.lockstep</groupId><artifactId>cli</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.lockstep</groupId><artifactId>cell</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.lockstep</groupId><artifactId>simulation</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.lockstep</groupId><artifactId>benchmarks</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.lockstep</groupId><artifactId>chaos-tests</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.lockstep</groupId><artifactId>offsite</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.lockstep</groupId><artifactId>connect</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.lockstep</groupId><artifactId>services</artifactId><version>${project.version}</version></dependency>

      <dependency><groupId>org.agrona</groupId><artifactId>agrona</artifactId><version>${agrona.version}</version></dependency>
      <dependency><groupId>io.aeron</groupId><artifactId>aeron-annotations</artifactId><version>${aeron.version}</version></dependency>
      <dependency><groupId>io.aeron</groupId><artifactId>aeron-client</artifactId><version>${aeron.version}</version></dependency>
      <dependency><groupId>io.aeron</groupId><artifactId>aeron-driver</artifactId><version>${aeron.version}</version></dependency>
      <dependency><groupId>io.aeron</groupId><artifactId>aeron-archive</artifactId><version>${aeron.version}</version></dependency>
      <dependency><groupId>io.aeron</groupId><artifactId>aeron-cluster</artifactId><version>${aeron.version}</version></dependency>

      <dependency><groupId>com.typesafe</groupId><artifactId>config</artifactId><version>${config.version}</version></dependency>
      <dependency><groupId>info.picocli</groupId><artifactId>picocli</artifactId><version>${picocli.version}</version></dependency>
      <dependency><groupId>gg.jte</groupId><artifactId>jte-runtime</artifactId><version>${jte.version}</version></dependency>
      <dependency><groupId>org.jline</groupId><artifactId>jline-terminal</artifactId><version>${jline.version}</version></dependency>
      <dependency><groupId>org.hdrhistogram</groupId><artifactId>HdrHistogram</artifactId><version>${hdrhistogram.version}</version></dependency>
      <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-core</artifactId><version>${jackson.version}</version></dependency>
      <dependency><groupId>com.github.luben</groupId><artifactId>zstd-jni</artifactId><version>${zstd.version}</version></dependency>
      <dependency><groupId>org.apache.arrow</groupId><artifactId>arrow-format</artifactId><version>${arrow.version}</version></dependency>
      <dependency><groupId>dev.hardwood</groupId><artifactId>hardwood-core</artifactId><version>${hardwood.version}</version></dependency>
      <dependency><groupId>io.netty</groupId><artifactId>netty-codec-http</artifactId><version>${netty.version}</version></dependency>
      <dependency><groupId>io.netty</groupId><artifactId>netty-handler-proxy</artifactId><version>${netty.version}</version></dependency>
      <dependency><groupId>io.prometheus</groupId><artifactId>simpleclient</artifactId><version>${simpleclient.version}</version></dependency>
      <dependency><groupId>io.prometheus</groupId><artifactId>simpleclient_common</artifactId><version>${simpleclient.version}</version></dependency>
      <dependency><groupId>io.prometheus</groupId><artifactId>simpleclient_hotspot</artifactId><version>${simpleclient.version}</version></dependency>
      <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka-clients</artifactId><version>${kafka.version}</version></dependency>
      <dependency>
        <groupId>org.postgresql</groupId><artifactId>postgresql</artifactId><version>${postgresql.version}</version>
        <!-- Annotations only, in another version than Guava's. -->
        <exclusions><exclusion><groupId>org.checkerframework</groupId><artifactId>*</artifactId></exclusion></exclusions>
      </dependency>
      <dependency><groupId>org.eclipse.angus</groupId><artifactId>angus-mail</artifactId><version>${angus-mail.version}</version></dependency>
      <dependency><groupId>io.opentelemetry.proto</groupId><artifactId>opentelemetry-proto</artifactId><version>${opentelemetry-proto.version}</version></dependency>
      <dependency><groupId>org.flywaydb</groupId><artifactId>flyway-core</artifactId><version>${flyway.version}</version></dependency>
      <dependency><groupId>org.flywaydb</groupId><artifactId>flyway-database-postgresql</artifactId><version>${flyway.version}</version></dependency>
      <dependency>
        <groupId>redis.clients</groupId><artifactId>jedis</artifactId><version>${jedis.version}</version>
        <!-- Annotations only, in another version than Guava's. -->
        <exclusions><exclusion><groupId>com.google.errorprone</groupId><artifactId>*</artifactId></exclusion></exclusions>
      </dependency>
      <dependency>
        <groupId>org.apache.curator</groupId><artifactId>curator-recipes</artifactId><version>${curator.version}</version>
        <exclusions>
          <!-- Its own way of logging, and a network library that only its encrypted connections use. -->
          <exclusion><groupId>ch.qos.logback</groupId><artifactId>*</artifactId></exclusion>
          <exclusion><groupId>io.netty</groupId><artifactId>*</artifactId></exclusion>
        </exclusions>
      </dependency>
      <dependency><groupId>org.apache.curator</groupId><artifactId>curator-x-discovery</artifactId><version>${curator.version}</version></dependency>
      <dependency>
        <groupId>org.apache.curator</groupId><artifactId>curator-test</artifactId><version>${curator.version}</version>
        <exclusions>
          <!-- Its own way of logging, and a network library that only its encrypted connections use. -->
          <exclusion><groupId>ch.qos.logback</groupId><artifactId>*</artifactId></exclusion>
          <exclusion><groupId>io.netty</groupId><artifactId>*</artifactId></exclusion>
        </exclusions>
      </dependency>
      <!-- What a ZooKeeper server needs beside the client, in the versions that it names. -->
      <dependency><groupId>io.dropwizard.metrics</groupId><artifactId>metrics-core</artifactId><version>${dropwizard.version}</version></dependency>
      <dependency><groupId>org.xerial.snappy</groupId><artifactId>snappy-java</artifactId><version>${snappy.version}</version></dependency>
      <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId><version>${slf4j.version}</version></dependency>
      <dependency><groupId>ch.qos.logback</groupId><artifactId>logback-classic</artifactId><version>${logback.version}</version></dependency>
      <!-- ZooKeeper and Testcontainers ask for two: the newer one. -->
      <dependency><groupId>commons-io</groupId><artifactId>commons-io</artifactId><version>${commons-io.version}</version></dependency>
      <dependency><groupId>org.testcontainers</groupId><artifactId>testcontainers</artifactId><version>${testcontainers.version}</version></dependency>
      <dependency><groupId>org.jspecify</groupId><artifactId>jspecify</artifactId><version>${jspecify.version}</version></dependency>
      <dependency><groupId>org.openjdk.jmh</groupId><artifactId>jmh-core</artifactId><version>${jmh.version}</version></dependency>

      <dependency><groupId>software.amazon.awssdk</groupId><artifactId>bom</artifactId><version>${aws.version}</version><type>pom</type><scope>import</scope></dependency>
      <dependency><groupId>org.junit</groupId><artifactId>junit-bom</artifactId><version>${junit.version}</version><type>pom</type><scope>import</scope></dependency>
      <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><version>${assertj.version}</version></dependency>
      <dependency><groupId>com.tngtech.archunit</groupId><artifactId>archunit</artifactId><version>${archunit.version}</version></dependency>
      <dependency><groupId>com.code-intelligence</groupId><artifactId>jazzer-junit</artifactId><version>${jazzer.version}</version></dependency>
      <!-- Of the test framework of OpenSearch only its checker of linearizability, and the few classes that it needs. -->
      <dependency>
        <groupId>org.opensearch.test</groupId><artifactId>framework</artifactId><version>${opensearch.version}</version>
        <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
      </dependency>
      <dependency>
        <groupId>org.opensearch</groupId><artifactId>opensearch-core</artifactId><version>${opensearch.version}</version>
        <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
      </dependency>
      <dependency>
        <groupId>org.opensearch</groupId><artifactId>opensearch-common</artifactId><version>${opensearch.version}</version>
        <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
      </dependency>
      <dependency>
        <groupId>org.apache.lucene</groupId><artifactId>lucene-core</artifactId><version>${lucene.version}</version>
        <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
      </dependency>
      <dependency>
        <groupId>org.apache.logging.log4j</groupId><artifactId>log4j-api</artifactId><version>${log4j.version}</version>
        <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
      </dependency>
      <dependency><groupId>us.bpsm</groupId><artifactId>edn-java</artifactId><version>${edn.version}</version></dependency>
      <dependency><groupId>io.github.binance</groupId><artifactId>binance-connector-java</artifactId><version>${binance.spot.version}</version></dependency>
      <dependency><groupId>io.github.binance</groupId><artifactId>binance-derivatives-trading-usds-futures</artifactId><version>${binance.usdm.version}</version></dependency>
      <dependency><groupId>org.knowm.xchange</groupId><artifactId>xchange-binance</artifactId><version>${xchange.version}</version></dependency>
      <dependency><groupId>org.knowm.xchange</groupId><artifactId>xchange-okex</artifactId><version>5.2.3</version></dependency>
      <dependency><groupId>com.squareup.okhttp3</groupId><artifactId>okhttp</artifactId><version>${okhttp.version}</version></dependency>
      <dependency><groupId>org.ta4j</groupId><artifactId>ta4j-core</artifactId><version>${ta4j.version}</version></dependency>
      <dependency><groupId>org.bouncycastle</groupId><artifactId>bcprov-jdk18on</artifactId><version>${bouncycastle.version}</version></dependency>
      <dependency><groupId>org.bouncycastle</groupId><artifactId>bcutil-jdk18on</artifactId><version>${bouncycastle.version}</version></dependency>
      <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-databind</artifactId><version>${jackson.version}</version></dependency>
      <dependency><groupId>com.nimbusds</groupId><artifactId>nimbus-jose-jwt</artifactId><version>${nimbus-jwt.version}</version></dependency>
      <dependency><groupId>com.nimbusds</groupId><artifactId>oauth2-oidc-sdk</artifactId><version>${nimbus-oidc.version}</version></dependency>
      <dependency><groupId>com.google.zxing</groupId><artifactId>core</artifactId><version>${zxing.version}</version></dependency>
      <dependency><groupId>com.github.victools</groupId><artifactId>jsonschema-generator</artifactId><version>${victools.version}</version></dependency>
      <dependency><groupId>com.github.victools</groupId><artifactId>jsonschema-module-jackson</artifactId><version>${victools.version}</version></dependency>
      <dependency><groupId>com.networknt</groupId><artifactId>json-schema-validator</artifactId><version>${json-schema-validator.version}</version></dependency>
      <!-- Testcontainers names an older one. -->
      <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-annotations</artifactId><version>${jackson-annotations.version}</version></dependency>
    </dependencies>
  </dependencyManagement>

  <dependencies>
    <dependency><groupId>org.jspecify</groupId><artifactId>jspecify</artifactId></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><scope>test</scope></dependency>
    <dependency><groupId>com.tngtech.archunit</groupId><artifactId>archunit</artifactId><scope>test</scope></dependency>
    <dependency><groupId>com.code-intelligence</groupId><artifactId>jazzer-junit</artifactId><scope>test</scope></dependency>
  </dependencies>

  <build>
    <pluginManagement>
      <plugins>
        <plugin><artifactId>maven-clean-plugin</artifactId><version>3.5.0</version></plugin>
        <plugin><artifactId>maven-site-plugin</artifactId><version>3.21.0</version></plugin>
        <plugin><artifactId>maven-install-plugin</artifactId><version>3.1.4</version></plugin>
        <plugin><artifactId>maven-deploy-plugin</artifactId><version>3.1.4</version></plugin>
        <plugin><artifactId>maven-jar-plugin</artifactId><version>3.5.0</version></plugin>
        <plugin><artifactId>maven-source-plugin</artifactId><version>3.4.0</version></plugin>
        <plugin><artifactId>maven-javadoc-plugin</artifactId><version>3.12.0</version></plugin>
        <plugin>
          <artifactId>maven-dependency-plugin</artifactId>
          <version>3.9.0</version>
          <executions>
            <execution>
              <!-- What ./lockstep runs from a module that names this plugin: its class path in one folder. -->
              <phase>package</phase>
              <goals><goal>copy-dependencies</goal></goals>
              <configuration>
                <includeScope>runtime</includeScope>
                <outputDirectory>${project.build.directory}/lib</outputDirectory>
                <overWriteSnapshots>true</overWriteSnapshots>
                <overWriteReleases>true</overWriteReleases>
              </configuration>
            </execution>
          </executions>
        </plugin>
        <plugin><groupId>org.codehaus.mojo</groupId><artifactId>exec-maven-plugin</artifactId><version>3.6.4</version></plugin>
        <plugin><groupId>org.codehaus.mojo</groupId><artifactId>build-helper-maven-plugin</artifactId><version>3.6.2</version></plugin>
        <plugin><groupId>de.thetaphi</groupId><artifactId>forbiddenapis</artifactId><version>${forbiddenapis.version}</version></plugin>
      </plugins>
    </pluginManagement>
    <plugins>
      <plugin>
        <artifactId>maven-enforcer-plugin</artifactId>
        <version>3.6.3</version>
        <executions>
          <execution>
            <id>rules</id>
            <goals><goal>enforce</goal></goals>
            <configuration>
              <rules>
                <requireMavenVersion><version>[3.8.7,)</version></requireMavenVersion>
                <requireJavaVersion><version>[25,)</version></requireJavaVersion>
                <requirePluginVersions/>
                <dependencyConvergence/>
                <banDuplicatePomDependencyVersions/>
                <requireReleaseDeps/>
                <requireProperty>
                  <property>aeron.version</property>
                  <regex>1\.51\.0</regex>
                  <regexMessage>The election guards require Aeron 1.51.0: follow ops/docs/development/aeron.md to upgrade.</regexMessage>
                </requireProperty>
              </rules>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-resources-plugin</artifactId>
        <version>3.5.0</version>
      </plugin>
      <plugin>
        <artifactId>maven-compiler-plugin</artifactId>
        <version>3.16.0</version>
        <configuration>
          <showWarnings>true</showWarnings>
          <compilerArgs>
            <arg>-Xlint:all,-processing,-serial,-options</arg>
            <arg>-Werror</arg>
          </compilerArgs>
        </configuration>
      </plugin>
      <plugin>
        <artifactId>maven-surefire-plugin</artifactId>
        <version>3.6.1</version>
        <configuration>
          <argLine>${lockstep.jvm} -XX:+UseSerialGC -Xmx1g ${test.jit}</argLine>
          <trimStackTrace>false</trimStackTrace>
          <systemPropertyVariables>
            <junit.jupiter.execution.timeout.default>${test.timeout}</junit.jupiter.execution.timeout.default>
            <!-- Only for classes with @Execution(CONCURRENT), whose tests mostly wait. -->
            <junit.jupiter.execution.parallel.enabled>true</junit.jupiter.execution.parallel.enabled>
            <junit.jupiter.execution.parallel.config.strategy>fixed</junit.jupiter.execution.parallel.config.strategy>
            <junit.jupiter.execution.parallel.config.fixed.parallelism>4</junit.jupiter.execution.parallel.config.fixed.parallelism>
            <lockstep.root>${maven.multiModuleProjectDirectory}</lockstep.root>
            <rewrite>${rewrite}</rewrite>
            <jazzer.hooks>${jazzer.hooks}</jazzer.hooks>
          </systemPropertyVariables>
        </configuration>
      </plugin>
      <plugin>
        <groupId>com.diffplug.spotless</groupId>
        <artifactId>spotless-maven-plugin</artifactId>
        <version>3.11.0</version>
        <configuration>
          <java>
            <includes><include>src/main/java/**/*.java</include><include>src/test/java/**/*.java</include></includes>
            <palantirJavaFormat><version>${palantir.version}</version></palantirJavaFormat>
            <removeUnusedImports/>
          </java>
        </configuration>
        <executions>
          <execution><phase>verify</phase><goals><goal>check</goal></goals></execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.cyclonedx</groupId>
        <artifactId>cyclonedx-maven-plugin</artifactId>
        <version>2.9.3</version>
        <inherited>false</inherited>
        <configuration><outputName>sbom</outputName><skipNotDeployed>false</skipNotDeployed></configuration>
        <executions>
          <execution><phase>verify</phase><goals><goal>makeAggregateBom</goal></goals></execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <!-- Generates Java sources from a module's HTML templates. -->
      <id>templates</id>
      <activation><file><exists>${basedir}/src/main/jte</exists></file></activation>
      <build>
        <plugins>
          <plugin>
            <groupId>gg.jte</groupId>
            <artifactId>jte-maven-plugin</artifactId>
            <version>${jte.version}</version>
            <configuration>
              <sourceDirectory>${project.basedir}/src/main/jte</sourceDirectory>
              <contentType>Html</contentType>
              <trimControlStructures>true</trimControlStructures>
            </configuration>
            <executions>
              <execution><phase>generate-sources</phase><goals><goal>generate</goal></goals></execution>
            </executions>
            <dependencies>
              <!-- No template is in Kotlin, so its compiler need not be downloaded. -->
              <dependency>
                <groupId>gg.jte</groupId><artifactId>jte-kotlin</artifactId><version>${jte.version}</version>
                <exclusions><exclusion><groupId>org.jetbrains.kotlin</groupId><artifactId>*</artifactId></exclusion></exclusions>
              </dependency>
            </dependencies>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- For the launcher's package command: who writes a strategy wants to read what it calls. -->
      <id>with-sources</id>
      <build>
        <plugins>
          <plugin>
            <artifactId>maven-source-plugin</artifactId>
            <executions><execution><id>sources</id><goals><goal>jar-no-fork</goal></goals></execution></executions>
          </plugin>
          <plugin>
            <artifactId>maven-javadoc-plugin</artifactId>
            <configuration><doclint>none</doclint><quiet>true</quiet></configuration>
            <executions><execution><id>javadoc</id><goals><goal>jar</goal></goals></execution></executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
