<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>parley</groupId>
    <artifactId>parley</artifactId>
    <version>${revision}</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>

  <artifactId>parley-api</artifactId>
  <name>Parley: public API</name>
  <description>The public schemas with their gRPC stubs, and the few helpers that the library shares with hosts.</description>

  <properties>
    <maven.compiler.release>${library.release}</maven.compiler.release>
    <parley.generated>${project.build.directory}/generated-sources/protobuf</parley.generated>
    <parley.descriptors>${project.build.outputDirectory}/parley/proto/descriptors.binpb</parley.descriptors>
  </properties>

  <dependencies>
    <dependency>
      <groupId>com.google.protobuf</groupId>
      <artifactId>protobuf-java</artifactId>
    </dependency>
    <dependency>
      <groupId>io.grpc</groupId>
      <artifactId>grpc-stub</artifactId>
    </dependency>
    <dependency>
      <groupId>io.grpc</groupId>
      <artifactId>grpc-protobuf</artifactId>
    </dependency>
    <dependency>
      <groupId>org.awaitility</groupId>
      <artifactId>awaitility</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <!-- The tests of all modules use parley.testing. -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <configuration>
          <archive>
            <manifestEntries>
              <Automatic-Module-Name>parley.api</Automatic-Module-Name>
            </manifestEntries>
          </archive>
        </configuration>
        <executions>
          <execution>
            <goals>
              <goal>test-jar</goal>
            </goals>
            <configuration>
              <!-- Maven looks for the jar even with -Dmaven.test.skip. -->
              <skip>false</skip>
              <includes>
                <include>parley/testing/**</include>
              </includes>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <!-- Every module depends on this one, so this step runs once, before any of them is compiled. -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-antrun-plugin</artifactId>
        <version>3.2.0</version>
        <executions>
          <execution>
            <id>delete-stale-output</id>
            <phase>initialize</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <!-- It warns of each property that Maven has already, so .mvn/jvm.config silences this plugin. -->
              <exportAntProperties>true</exportAntProperties>
              <target>
                <java sourcefile="${project.basedir}/src/test/java/parley/testing/StaleOutput.java"
                      fork="true" resultproperty="stale.status" outputproperty="stale.output">
                  <jvmarg line="-XX:TieredStopAtLevel=1 -XX:+UseSerialGC"/>
                  <arg file="${project.basedir}/../.."/>
                  <arg value="${protoc.version} ${grpc.version} ${protobufPlugin.version}"/>
                </java>
                <fail message="Could not delete the stale build output; try make clean. ${stale.output}">
                  <condition>
                    <isfailure code="${stale.status}"/>
                  </condition>
                </fail>
                <!-- protoc writes the descriptors last. -->
                <condition property="protobuf.skip">
                  <and>
                    <available file="${parley.generated}"/>
                    <available file="${parley.descriptors}"/>
                  </and>
                </condition>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>io.github.ascopes</groupId>
        <artifactId>protobuf-maven-plugin</artifactId>
        <configuration>
          <outputDirectory>${parley.generated}</outputDirectory>
          <incrementalCompilation>false</incrementalCompilation>
          <!-- With the comments, which are the documentation of the HTTP interface, too. -->
          <outputDescriptorFile>${parley.descriptors}</outputDescriptorFile>
          <outputDescriptorIncludeSourceInfo>true</outputDescriptorIncludeSourceInfo>
        </configuration>
        <executions>
          <execution>
            <goals>
              <goal>generate</goal>
            </goals>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-compiler-plugin</artifactId>
        <executions>
          <execution>
            <id>default-compile</id>
            <configuration>
              <!-- A skipped generator does not add its folder. -->
              <compileSourceRoots>
                <root>${project.build.sourceDirectory}</root>
                <root>${parley.generated}</root>
              </compileSourceRoots>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
