<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>parley</groupId>
    <artifactId>parley</artifactId>
    <version>0.1.0-SNAPSHOT</version>
  </parent>

  <artifactId>parley-proto</artifactId>
  <name>Parley: all of proto</name>
  <description>Has no classes. For programs that name these coordinates, it brings those of the modules in this folder.</description>

  <dependencies>
    <!-- Named here, so that a program's build prefers it to the older one that gRPC brings. -->
    <dependency>
      <groupId>com.google.protobuf</groupId>
      <artifactId>protobuf-java</artifactId>
    </dependency>
    <dependency>
      <groupId>parley</groupId>
      <artifactId>parley-api</artifactId>
    </dependency>
    <dependency>
      <groupId>parley</groupId>
      <artifactId>parley-log</artifactId>
    </dependency>
    <dependency>
      <groupId>parley</groupId>
      <artifactId>parley-host</artifactId>
    </dependency>
  </dependencies>

  <build>
    <!-- Maven would warn of a jar without any file, and write it anew in each run. -->
    <resources>
      <resource>
        <directory>${project.basedir}</directory>
        <includes>
          <include>pom.xml</include>
        </includes>
        <targetPath>META-INF/maven/parley/${project.artifactId}</targetPath>
      </resource>
    </resources>
  </build>
</project>
