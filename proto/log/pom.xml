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

  <artifactId>parley-log</artifactId>
  <name>Parley: log and internal protocols</name>
  <description>The log's commands and records, and the protocols between hosts.</description>

  <properties>
    <parley.generated>${project.build.directory}/generated-sources/protobuf</parley.generated>
    <parley.descriptors>${project.build.directory}/generated-sources/descriptors.binpb</parley.descriptors>
  </properties>

  <dependencies>
    <dependency>
      <groupId>parley</groupId>
      <artifactId>parley-api</artifactId>
    </dependency>
    <dependency>
      <groupId>parley</groupId>
      <artifactId>parley-api</artifactId>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.awaitility</groupId>
      <artifactId>awaitility</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <!-- As in proto/api, whose first step has deleted the generated sources if they were stale. -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-antrun-plugin</artifactId>
        <version>3.2.0</version>
        <executions>
          <execution>
            <id>keep-generated-sources</id>
            <phase>initialize</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <exportAntProperties>true</exportAntProperties>
              <target>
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
          <outputDescriptorFile>${parley.descriptors}</outputDescriptorFile>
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
