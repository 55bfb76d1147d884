<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <groupId>ackward</groupId>
  <artifactId>consumers</artifactId>
  <version>1</version>
  <dependencies>
    <dependency>
      <groupId>se.bjurr.violations</groupId>
      <artifactId>violations-lib</artifactId>
      <version>1.160.5</version>
    </dependency>
  </dependencies>
</project>
