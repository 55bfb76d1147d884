<?xml version="1.0" encoding="UTF-8"?>
<!-- Asks Maven which kafka-clients a framework brings along, by release: see read.groovy beside this file. -->
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <groupId>ackward</groupId>
  <artifactId>libraries</artifactId>
  <version>1</version>
  <packaging>pom</packaging>
  <properties>
    <script>read</script>
  </properties>
  <build>
    <defaultGoal>org.codehaus.gmavenplus:gmavenplus-plugin:execute</defaultGoal>
    <plugins>
      <plugin>
        <groupId>org.codehaus.gmavenplus</groupId>
        <artifactId>gmavenplus-plugin</artifactId>
        <version>4.2.1</version>
        <configuration>
          <scripts>
            <script>file:///${project.basedir}/${script}.groovy</script>
          </scripts>
        </configuration>
        <dependencies>
          <dependency>
            <groupId>org.apache.groovy</groupId>
            <artifactId>groovy</artifactId>
            <version>4.0.27</version>
            <scope>runtime</scope>
          </dependency>
        </dependencies>
      </plugin>
    </plugins>
  </build>
</project>
