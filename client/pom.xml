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

  <artifactId>parley-client</artifactId>
  <name>Parley: all of client</name>
  <description>Has no classes. For programs that name these coordinates, it brings those of the modules in this folder and in proto.</description>

  <dependencies>
    <dependency>
      <groupId>parley</groupId>
      <artifactId>parley-proto</artifactId>
    </dependency>
    <dependency>
      <groupId>parley</groupId>
      <artifactId>parley-library</artifactId>
    </dependency>
    <dependency>
      <groupId>parley</groupId>
      <artifactId>parley-cli</artifactId>
      <exclusions>
        <!-- Programs get no jar that only the commands need. -->
        <exclusion>
          <groupId>*</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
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
