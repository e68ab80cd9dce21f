<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <groupId>parley</groupId>
  <artifactId>parley</artifactId>
  <version>${revision}</version>
  <packaging>pom</packaging>
  <name>Parley</name>
  <description>A timeline service on three machines that keeps working whatever breaks.</description>

  <modules>
    <module>proto/api</module>
    <module>proto/log</module>
    <module>proto/host</module>
    <module>coordinator</module>
    <module>timeline-service</module>
    <module>frontend</module>
    <module>client/library</module>
    <module>client/cli</module>
    <module>scripts/distribution</module>
    <module>acceptance</module>
  </modules>

  <properties>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <maven.compiler.release>25</maven.compiler.release>
    <!-- For the API and the library, which run inside other people's programs. -->
    <library.release>17</library.release>
    <!-- The release: the version of all jars and packages. Maven accepts only this name for it. -->
    <revision>1.6</revision>
    <!-- Only for make lint, so that a new JDK's warnings never stop a user's build. -->
    <parley.failOnWarning>true</parley.failOnWarning>
    <!-- scripts/distribution puts all jars here; scripts/ starts from it. -->
    <parley.home>${maven.multiModuleProjectDirectory}/target/parley</parley.home>

    <!-- Tests are many short programs: compiling them well takes longer than running them.
         With one compiler, the default code cache has 48 MB, which the frontend's tests overflow.
         That compiler hashes slowly, and each key file would be hashed 30,000 times.
         The JVM would warn of the libraries' native and unsafe calls. -->
    <test.compiler>-XX:TieredStopAtLevel=1</test.compiler>
    <test.jvm>
      -XX:+UseSerialGC ${test.compiler} -XX:ReservedCodeCacheSize=240m -XX:+UseTransparentHugePages -Xlog:pagesize=off
      --enable-native-access=ALL-UNNAMED -Dsun.misc.unsafe.memory.access=allow
      -Dkeystore.pkcs12.keyPbeIterationCount=1 -Dkeystore.pkcs12.certPbeIterationCount=1 -Dkeystore.pkcs12.macIterationCount=1
    </test.jvm>
    <test.processes>2</test.processes>
    <!-- Tests of make operations use this machine's users, packages and ports, so only make system runs several clusters. -->
    <test.clusters>1</test.clusters>
    <!-- All deterministic tests. The make targets select their own: design/contributors/testing.md. -->
    <test.tags>none() | sampled | (exhaustive &amp; !system)</test.tags>
    <test.suite>test</test.suite>
    <test.reports>${project.build.directory}/reports/${test.suite}</test.reports>
    <!-- By which the longest classes are among the first, so that no process works alone in the end. -->
    <test.order>reversealphabetical</test.order>
    <failsafe.runOrder>alphabetical</failsafe.runOrder>

    <zookeeper.version>3.10.0</zookeeper.version>
    <curator.version>5.9.0</curator.version>
    <commonProtos.version>2.64.1</commonProtos.version> <!-- The version that gRPC is built with. -->
    <grpc.version>1.86.0</grpc.version>
    <!-- For the services. Their modules import Netty's BOM, because here it would also apply to programs that use the library. -->
    <netty.version>4.2.22.Final</netty.version>
    <protobuf.version>4.37.1</protobuf.version>
    <!-- Generated code refuses an older runtime, and programs that use the library may have pinned this one. -->
    <protoc.version>4.36.2</protoc.version>
    <protobufPlugin.version>5.1.14</protobufPlugin.version>
    <gson.version>2.15.0</gson.version>
    <caffeine.version>3.3.1</caffeine.version>
    <lucene.version>10.6.1</lucene.version>
    <agrona.version>2.7.2</agrona.version>
    <roaringBitmap.version>2.0.0</roaringBitmap.version>
    <acme4j.version>4.0.0</acme4j.version>
    <httpclient.version>5.7</httpclient.version>
    <nimbusOidc.version>11.39.1</nimbusOidc.version>
    <jsoup.version>1.24.1</jsoup.version>
    <angusMail.version>2.0.5</angusMail.version>
    <bcrypt.version>0.10.2</bcrypt.version>
    <webauthn4j.version>0.32.0.RELEASE</webauthn4j.version>
    <qrcodegen.version>1.8.0</qrcodegen.version>
    <twelvemonkeys.version>3.15.3</twelvemonkeys.version>
    <h2.version>2.4.240</h2.version> <!-- Held back: see design/decisions.md. -->
    <slf4j.version>2.0.20</slf4j.version>
    <logback.version>1.6.10</logback.version>
    <snappy.version>1.1.10.13</snappy.version>
    <metrics.version>4.2.40</metrics.version>
    <prometheus.version>1.10.0</prometheus.version>
    <guava.version>33.8.0-jre</guava.version>
    <picocli.version>4.7.7</picocli.version>
    <!-- ZooKeeper's own shell needs it; the version that ZooKeeper is built with. -->
    <commonsCli.version>1.5.0</commonsCli.version>
    <jline.version>3.30.17</jline.version> <!-- ZooKeeper's shell is built for JLine 3. -->
    <progressbar.version>0.10.2</progressbar.version>
    <jackson.version>2.23.1</jackson.version>
    <hdrHistogram.version>2.2.2</hdrHistogram.version>
    <xchart.version>4.0.4</xchart.version>
    <vectorGraphics2d.version>0.13</vectorGraphics2d.version>

    <junit.version>6.1.3</junit.version>
    <assertj.version>3.27.7</assertj.version>
    <awaitility.version>4.4.1</awaitility.version>
    <archunit.version>1.5.1</archunit.version>
    <ical4j.version>4.5.2</ical4j.version>
    <subethasmtp.version>7.2.2</subethasmtp.version>
    <selenium.version>4.55.0</selenium.version>
    <errorProne.version>2.54.0</errorProne.version>
    <googleJavaFormat.version>2.0.0</googleJavaFormat.version>
  </properties>

  <dependencyManagement>
    <dependencies>
      <dependency>
        <groupId>io.grpc</groupId>
        <artifactId>grpc-bom</artifactId>
        <version>${grpc.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>com.fasterxml.jackson</groupId>
        <artifactId>jackson-bom</artifactId>
        <version>${jackson.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>org.junit</groupId>
        <artifactId>junit-bom</artifactId>
        <version>${junit.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>parley</groupId>
        <artifactId>parley-api</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>parley</groupId>
        <artifactId>parley-api</artifactId>
        <version>${project.version}</version>
        <type>test-jar</type>
      </dependency>
      <dependency>
        <groupId>parley</groupId>
        <artifactId>parley-log</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>parley</groupId>
        <artifactId>parley-host</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>parley</groupId>
        <artifactId>parley-coordinator</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>parley</groupId>
        <artifactId>parley-timeline-service</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>parley</groupId>
        <artifactId>parley-timeline-service</artifactId>
        <version>${project.version}</version>
        <type>test-jar</type>
      </dependency>
      <dependency>
        <groupId>parley</groupId>
        <artifactId>parley-frontend</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>parley</groupId>
        <artifactId>parley-frontend</artifactId>
        <version>${project.version}</version>
        <type>test-jar</type>
      </dependency>
      <dependency>
        <groupId>parley</groupId>
        <artifactId>parley-library</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>parley</groupId>
        <artifactId>parley-library</artifactId>
        <version>${project.version}</version>
        <type>test-jar</type>
      </dependency>
      <dependency>
        <groupId>parley</groupId>
        <artifactId>parley-cli</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>parley</groupId>
        <artifactId>parley-cli</artifactId>
        <version>${project.version}</version>
        <type>test-jar</type>
      </dependency>
      <dependency>
        <groupId>com.google.protobuf</groupId>
        <artifactId>protobuf-java</artifactId>
        <version>${protobuf.version}</version>
      </dependency>
      <dependency>
        <groupId>com.google.protobuf</groupId>
        <artifactId>protobuf-java-util</artifactId>
        <version>${protobuf.version}</version>
        <exclusions>
          <!-- Annotations that only compilers read. -->
          <exclusion>
            <groupId>com.google.code.findbugs</groupId>
            <artifactId>jsr305</artifactId>
          </exclusion>
          <exclusion>
            <groupId>com.google.j2objc</groupId>
            <artifactId>j2objc-annotations</artifactId>
          </exclusion>
        </exclusions>
      </dependency>
      <dependency>
        <groupId>com.google.code.gson</groupId>
        <artifactId>gson</artifactId>
        <version>${gson.version}</version>
      </dependency>
      <!-- The details of errors, as gRPC has them. -->
      <dependency>
        <groupId>com.google.api.grpc</groupId>
        <artifactId>proto-google-common-protos</artifactId>
        <version>${commonProtos.version}</version>
      </dependency>
      <dependency>
        <groupId>org.apache.zookeeper</groupId>
        <artifactId>zookeeper</artifactId>
        <version>${zookeeper.version}</version>
        <exclusions>
          <!-- Native code for another way to ZooKeeper than through Java's own sockets. -->
          <exclusion>
            <groupId>io.netty</groupId>
            <artifactId>netty-transport-native-epoll</artifactId>
          </exclusion>
          <exclusion>
            <groupId>io.netty</groupId>
            <artifactId>netty-tcnative-boringssl-static</artifactId>
          </exclusion>
        </exclusions>
      </dependency>
      <dependency>
        <groupId>org.apache.zookeeper</groupId>
        <artifactId>zookeeper-jute</artifactId>
        <version>${zookeeper.version}</version>
      </dependency>
      <dependency>
        <groupId>org.apache.curator</groupId>
        <artifactId>curator-recipes</artifactId>
        <version>${curator.version}</version>
      </dependency>
      <dependency>
        <groupId>org.apache.curator</groupId>
        <artifactId>curator-x-discovery</artifactId>
        <version>${curator.version}</version>
      </dependency>
      <dependency>
        <groupId>org.xerial.snappy</groupId>
        <artifactId>snappy-java</artifactId>
        <version>${snappy.version}</version>
      </dependency>
      <dependency>
        <groupId>io.dropwizard.metrics</groupId>
        <artifactId>metrics-core</artifactId>
        <version>${metrics.version}</version>
      </dependency>
      <!-- What services measure, in the form that Prometheus reads. -->
      <dependency>
        <groupId>io.prometheus</groupId>
        <artifactId>prometheus-metrics-core</artifactId>
        <version>${prometheus.version}</version>
      </dependency>
      <dependency>
        <groupId>io.prometheus</groupId>
        <artifactId>prometheus-metrics-exposition-textformats</artifactId>
        <version>${prometheus.version}</version>
      </dependency>
      <!-- One version for all libraries that bring it. -->
      <dependency>
        <groupId>com.google.guava</groupId>
        <artifactId>guava</artifactId>
        <version>${guava.version}</version>
      </dependency>
      <dependency>
        <groupId>com.github.ben-manes.caffeine</groupId>
        <artifactId>caffeine</artifactId>
        <version>${caffeine.version}</version>
      </dependency>
      <dependency>
        <groupId>org.apache.lucene</groupId>
        <artifactId>lucene-core</artifactId>
        <version>${lucene.version}</version>
      </dependency>
      <dependency>
        <groupId>org.apache.lucene</groupId>
        <artifactId>lucene-analysis-common</artifactId>
        <version>${lucene.version}</version>
      </dependency>
      <dependency>
        <groupId>org.agrona</groupId>
        <artifactId>agrona</artifactId>
        <version>${agrona.version}</version>
      </dependency>
      <dependency>
        <groupId>org.roaringbitmap</groupId>
        <artifactId>RoaringBitmap</artifactId>
        <version>${roaringBitmap.version}</version>
      </dependency>
      <dependency>
        <groupId>at.favre.lib</groupId>
        <artifactId>bcrypt</artifactId>
        <version>${bcrypt.version}</version>
      </dependency>
      <dependency>
        <groupId>com.webauthn4j</groupId>
        <artifactId>webauthn4j-core</artifactId>
        <version>${webauthn4j.version}</version>
      </dependency>
      <dependency>
        <groupId>io.nayuki</groupId>
        <artifactId>qrcodegen</artifactId>
        <version>${qrcodegen.version}</version>
      </dependency>
      <!-- Reads WebP: Java itself does not. -->
      <dependency>
        <groupId>com.twelvemonkeys.imageio</groupId>
        <artifactId>imageio-webp</artifactId>
        <version>${twelvemonkeys.version}</version>
      </dependency>
      <dependency>
        <groupId>org.shredzone.acme4j</groupId>
        <artifactId>acme4j-client</artifactId>
        <version>${acme4j.version}</version>
        <exclusions>
          <!-- 10 MB that only write requests for certificates: CertificateRequest does. -->
          <exclusion>
            <groupId>org.bouncycastle</groupId>
            <artifactId>*</artifactId>
          </exclusion>
        </exclusions>
      </dependency>
      <dependency>
        <groupId>org.apache.httpcomponents.client5</groupId>
        <artifactId>httpclient5</artifactId>
        <version>${httpclient.version}</version>
      </dependency>
      <dependency>
        <groupId>com.nimbusds</groupId>
        <artifactId>oauth2-oidc-sdk</artifactId>
        <version>${nimbusOidc.version}</version>
      </dependency>
      <dependency>
        <groupId>org.jsoup</groupId>
        <artifactId>jsoup</artifactId>
        <version>${jsoup.version}</version>
      </dependency>
      <dependency>
        <groupId>org.eclipse.angus</groupId>
        <artifactId>angus-mail</artifactId>
        <version>${angusMail.version}</version>
      </dependency>
      <dependency>
        <groupId>com.github.davidmoten</groupId>
        <artifactId>subethasmtp</artifactId>
        <version>${subethasmtp.version}</version>
      </dependency>
      <dependency>
        <groupId>org.mnode.ical4j</groupId>
        <artifactId>ical4j</artifactId>
        <version>${ical4j.version}</version>
        <!-- Only its builders and filter expressions need these. -->
        <exclusions>
          <exclusion>
            <groupId>org.codehaus.groovy</groupId>
            <artifactId>*</artifactId>
          </exclusion>
          <exclusion>
            <groupId>org.jparsec</groupId>
            <artifactId>*</artifactId>
          </exclusion>
        </exclusions>
      </dependency>
      <dependency>
        <groupId>com.h2database</groupId>
        <artifactId>h2</artifactId>
        <version>${h2.version}</version>
      </dependency>
      <dependency>
        <groupId>org.slf4j</groupId>
        <artifactId>slf4j-api</artifactId>
        <version>${slf4j.version}</version>
      </dependency>
      <dependency>
        <groupId>ch.qos.logback</groupId>
        <artifactId>logback-classic</artifactId>
        <version>${logback.version}</version>
      </dependency>
      <dependency>
        <groupId>info.picocli</groupId>
        <artifactId>picocli</artifactId>
        <version>${picocli.version}</version>
      </dependency>
      <dependency>
        <groupId>org.jline</groupId>
        <artifactId>jline</artifactId>
        <version>${jline.version}</version>
      </dependency>
      <dependency>
        <groupId>commons-cli</groupId>
        <artifactId>commons-cli</artifactId>
        <version>${commonsCli.version}</version>
      </dependency>
      <dependency>
        <groupId>me.tongfei</groupId>
        <artifactId>progressbar</artifactId>
        <version>${progressbar.version}</version>
        <exclusions>
          <!-- Split parts of the jline jar above, of another version. -->
          <exclusion>
            <groupId>org.jline</groupId>
            <artifactId>*</artifactId>
          </exclusion>
        </exclusions>
      </dependency>
      <dependency>
        <groupId>org.hdrhistogram</groupId>
        <artifactId>HdrHistogram</artifactId>
        <version>${hdrHistogram.version}</version>
      </dependency>
      <dependency>
        <groupId>org.knowm.xchart</groupId>
        <artifactId>xchart</artifactId>
        <version>${xchart.version}</version>
      </dependency>
      <!-- XChart writes SVG with it. -->
      <dependency>
        <groupId>de.erichseifert.vectorgraphics2d</groupId>
        <artifactId>VectorGraphics2D</artifactId>
        <version>${vectorGraphics2d.version}</version>
      </dependency>
      <dependency>
        <groupId>org.assertj</groupId>
        <artifactId>assertj-core</artifactId>
        <version>${assertj.version}</version>
      </dependency>
      <dependency>
        <groupId>org.awaitility</groupId>
        <artifactId>awaitility</artifactId>
        <version>${awaitility.version}</version>
      </dependency>
      <dependency>
        <groupId>org.seleniumhq.selenium</groupId>
        <artifactId>selenium-chrome-driver</artifactId>
        <version>${selenium.version}</version>
      </dependency>
      <dependency>
        <groupId>com.tngtech.archunit</groupId>
        <artifactId>archunit-junit6</artifactId>
        <version>${archunit.version}</version>
      </dependency>
    </dependencies>
  </dependencyManagement>

  <dependencies>
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.assertj</groupId>
      <artifactId>assertj-core</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.tngtech.archunit</groupId>
      <artifactId>archunit-junit6</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <pluginManagement>
      <plugins>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-clean-plugin</artifactId>
          <version>3.5.0</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-resources-plugin</artifactId>
          <version>3.5.0</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-install-plugin</artifactId>
          <version>3.2.0</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-compiler-plugin</artifactId>
          <version>3.16.0</version>
          <configuration>
            <!-- Compiles the sources whose classes are missing or older. proto/api/pom.xml deletes all other stale ones first. -->
            <useIncrementalCompilation>false</useIncrementalCompilation>
            <showWarnings>false</showWarnings>
            <proc>none</proc>
            <compilerArgs>
              <!-- A process that starts would make code for each string that is put together. -->
              <arg>-XDstringConcat=inline</arg>
              <!-- A file with an error gets no class at all, so it cannot pass for compiled. -->
              <arg>-XDcompilePolicy=byfile</arg>
            </compilerArgs>
          </configuration>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-surefire-plugin</artifactId>
          <version>3.7.0</version>
          <configuration>
            <groups>${test.tags}</groups>
            <reportsDirectory>${test.reports}</reportsDirectory>
            <forkCount>${test.processes}</forkCount>
            <runOrder>${test.order}</runOrder>
            <argLine>${test.jvm}</argLine>
            <trimStackTrace>true</trimStackTrace>
            <!-- What the code under test logs is in the reports, beside what failed. -->
            <redirectTestOutputToFile>true</redirectTestOutputToFile>
          </configuration>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-failsafe-plugin</artifactId>
          <version>3.7.0</version>
          <configuration>
            <groups>${test.tags}</groups>
            <reportsDirectory>${test.reports}</reportsDirectory>
            <summaryFile>${test.reports}/failsafe-summary.xml</summaryFile>
            <forkCount>${test.clusters}</forkCount>
            <argLine>${test.jvm}</argLine>
            <redirectTestOutputToFile>true</redirectTestOutputToFile>
          </configuration>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-jar-plugin</artifactId>
          <version>3.5.1</version>
          <configuration>
            <archive>
              <!-- Its copy of the POM would name a property instead of the version. -->
              <addMavenDescriptor>false</addMavenDescriptor>
              <manifest>
                <!-- What processes and commands say of their version. -->
                <addDefaultImplementationEntries>true</addDefaultImplementationEntries>
              </manifest>
            </archive>
          </configuration>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-dependency-plugin</artifactId>
          <version>3.11.0</version>
          <executions>
            <execution>
              <id>distribution</id>
              <phase>package</phase>
              <goals>
                <goal>copy-dependencies</goal>
              </goals>
              <configuration>
                <includeScope>runtime</includeScope>
                <!-- Annotations that only compilers read, and jars without classes: a process that starts opens each. -->
                <excludeArtifactIds>animal-sniffer-annotations,annotations,audience-annotations,error_prone_annotations,grpc-context,j2objc-annotations,jcip-annotations,jspecify,jsr305,listenablefuture</excludeArtifactIds>
                <outputDirectory>${parley.home}/lib</outputDirectory>
              </configuration>
            </execution>
          </executions>
        </plugin>
        <!-- For make dist. -->
        <plugin>
          <groupId>org.codehaus.mojo</groupId>
          <artifactId>license-maven-plugin</artifactId>
          <version>2.11.1</version>
          <configuration>
            <outputDirectory>${parley.home}/lib</outputDirectory>
            <includedScopes>compile,runtime</includedScopes>
            <excludedGroups>parley</excludedGroups>
            <failOnMissing>true</failOnMissing>
            <force>true</force>
          </configuration>
        </plugin>
        <plugin>
          <groupId>io.github.ascopes</groupId>
          <artifactId>protobuf-maven-plugin</artifactId>
          <version>${protobufPlugin.version}</version>
          <configuration>
            <protoc>${protoc.version}</protoc>
            <plugins>
              <plugin kind="binary-maven">
                <groupId>io.grpc</groupId>
                <artifactId>protoc-gen-grpc-java</artifactId>
                <version>${grpc.version}</version>
                <options>@generated=omit</options>
              </plugin>
            </plugins>
          </configuration>
        </plugin>
        <plugin>
          <groupId>com.diffplug.spotless</groupId>
          <artifactId>spotless-maven-plugin</artifactId>
          <version>3.12.0</version>
          <configuration>
            <java>
              <includes>
                <include>src/main/java/**/*.java</include>
                <include>src/test/java/**/*.java</include>
              </includes>
              <googleJavaFormat>
                <version>${googleJavaFormat.version}</version>
                <reflowLongStrings>true</reflowLongStrings>
              </googleJavaFormat>
            </java>
          </configuration>
        </plugin>
      </plugins>
    </pluginManagement>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-enforcer-plugin</artifactId>
        <version>3.8.0</version>
        <executions>
          <execution>
            <goals>
              <goal>enforce</goal>
            </goals>
            <configuration>
              <rules>
                <requireJavaVersion>
                  <version>[25,)</version>
                  <message>Parley needs JDK 25 or newer to build; point JAVA_HOME at one.</message>
                </requireJavaVersion>
                <requireMavenVersion>
                  <version>[3.10,)</version>
                </requireMavenVersion>
              </rules>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <!-- For make lint: fails on the warnings of javac and Error Prone. Its classes only record which files have passed. -->
    <profile>
      <id>error-prone</id>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-compiler-plugin</artifactId>
            <executions>
              <execution>
                <id>error-prone</id>
                <goals>
                  <goal>testCompile</goal>
                </goals>
                <configuration>
                  <skip>false</skip>
                  <compileSourceRoots>
                    <root>${project.build.sourceDirectory}</root>
                    <root>${project.build.testSourceDirectory}</root>
                  </compileSourceRoots>
                  <outputDirectory>${project.build.directory}/lint</outputDirectory>
                  <showWarnings>true</showWarnings>
                  <failOnWarning>${parley.failOnWarning}</failOnWarning>
                  <compilerArgs combine.children="append">
                    <!-- serial: nothing here is serialized; classfile: annotations of libraries. -->
                    <arg>-Xlint:all,-serial,-classfile</arg>
                    <arg>-XDcompilePolicy=simple</arg>
                    <arg>--should-stop=ifError=FLOW</arg>
                    <arg>-Xplugin:ErrorProne
                      <!-- Taste: the code is formatted and written otherwise on purpose. -->
                      -Xep:AnnotateFormatMethod:OFF -Xep:CanonicalDuration:OFF -Xep:InvalidParam:OFF
                      -Xep:JavaLangClash:OFF -Xep:LoopOverCharArray:OFF -Xep:MissingSummary:OFF
                      -Xep:NonApiType:OFF -Xep:OperatorPrecedence:OFF -Xep:RedundantControlFlow:OFF -Xep:StatementSwitchToExpressionSwitch:OFF
                      -Xep:StringConcatToTextBlock:OFF -Xep:StringSplitter:OFF -Xep:UnnecessaryLambda:OFF
                      -Xep:AvoidValueSetter:OFF -Xep:ExposedPrivateType:OFF -Xep:InlineFormatString:OFF -Xep:JUnitMethodInvoked:OFF
                      -Xep:IfChainToSwitch:OFF -Xep:ListRemoveAmbiguous:OFF -Xep:MixedMutabilityReturnType:OFF -Xep:RefactorSwitch:OFF
                      <!-- Code names a command as Command.Follow, whichever file declares it. -->
                      -Xep:NonCanonicalType:OFF
                      <!-- Values: nobody compares records with arrays, figures for people may be rounded.
                           WriteCodec and EntryHash store enum ordinals on purpose, so only append constants. -->
                      -Xep:ArrayRecordComponent:OFF -Xep:EnumOrdinal:OFF -Xep:ImmutableEnumChecker:OFF
                      -Xep:IntLongMath:OFF -Xep:JavaUtilDate:OFF -Xep:LongDoubleConversion:OFF
                      -Xep:ReferenceEquality:OFF
                      <!-- Threads: one thread writes a replica's storage, and H2 uses a file on one; failures of futures are told to listeners. -->
                      -Xep:FutureReturnValueIgnored:OFF -Xep:LockNotBeforeTry:OFF -Xep:NonAtomicVolatileUpdate:OFF
                      -Xep:StaticAssignmentOfThrowable:OFF -Xep:UnsynchronizedOverridesSynchronized:OFF
                      <!-- Buffers and addresses here are made by the code that uses them. -->
                      -Xep:AddressSelection:OFF -Xep:ByteBufferBackingArray:OFF
                    </arg>
                  </compilerArgs>
                  <annotationProcessorPaths>
                    <path>
                      <groupId>com.google.errorprone</groupId>
                      <artifactId>error_prone_core</artifactId>
                      <version>${errorProne.version}</version>
                    </path>
                  </annotationProcessorPaths>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <!-- A test that is named with -Dtest or -Dit.test runs whatever its tag is. -->
    <profile>
      <id>named-test</id>
      <activation>
        <property>
          <name>test</name>
        </property>
      </activation>
      <properties>
        <test.tags>any() | none()</test.tags>
      </properties>
    </profile>
    <profile>
      <id>named-integration-test</id>
      <activation>
        <property>
          <name>it.test</name>
        </property>
      </activation>
      <properties>
        <test.tags>any() | none()</test.tags>
      </properties>
    </profile>
    <!-- Reuses what make has just built. It changes no jar, so two runs can share them. -->
    <profile>
      <id>compiled</id>
      <properties>
        <enforcer.skip>true</enforcer.skip>
        <maven.antrun.skip>true</maven.antrun.skip>
        <maven.resources.skip>true</maven.resources.skip>
        <mdep.skip>true</mdep.skip>
        <protobuf.skip>true</protobuf.skip>
      </properties>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-compiler-plugin</artifactId>
            <configuration>
              <skipMain>true</skipMain>
              <skip>true</skip>
            </configuration>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
