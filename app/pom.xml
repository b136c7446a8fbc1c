<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.faultline</groupId>
    <artifactId>faultline</artifactId>
    <version>0.7.0</version>
  </parent>
  <artifactId>faultline-app</artifactId>
  <name>Faultline app</name>
  <properties><internal>true</internal></properties>
  <dependencies>
    <dependency><groupId>io.faultline</groupId><artifactId>faultline-lab</artifactId></dependency>
    <dependency><groupId>io.faultline</groupId><artifactId>faultline-sweep</artifactId></dependency>
    <dependency>
      <groupId>com.typesafe.akka</groupId>
      <artifactId>akka-http-core_${scala.binary.version}</artifactId>
    </dependency>
    <dependency>
      <groupId>org.webjars.npm</groupId>
      <artifactId>uplot</artifactId>
    </dependency>
    <dependency><groupId>ch.qos.logback</groupId><artifactId>logback-classic</artifactId></dependency>
    <dependency><groupId>info.picocli</groupId><artifactId>picocli</artifactId></dependency>
  </dependencies>
  <build>
    <resources>
      <resource><directory>src/main/resources</directory></resource>
      <resource>
        <!-- what explain-term prints -->
        <directory>../docs/reference</directory>
        <includes><include>glossary.md</include></includes>
        <targetPath>io/faultline/app/catalogue</targetPath>
      </resource>
    </resources>
  </build>
  <profiles>
    <profile>
      <id>quick</id>
      <activation>
        <property><name>quick</name></property>
      </activation>
      <build>
        <plugins>
          <plugin>
            <!-- the launcher's class path -->
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-dependency-plugin</artifactId>
            <executions>
              <execution>
                <id>libraries</id>
                <phase>package</phase>
                <goals><goal>copy-dependencies</goal></goals>
                <configuration>
                  <includeScope>runtime</includeScope>
                  <outputDirectory>${project.build.directory}/lib</outputDirectory>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
