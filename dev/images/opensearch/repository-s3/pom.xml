<?xml version="1.0" encoding="UTF-8"?>
<!-- Names the plugin, so that Maven fetches it with what it needs to run. -->
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <groupId>dev.shardwright.test</groupId>
  <artifactId>repository-s3</artifactId>
  <version>1</version>
  <packaging>pom</packaging>
  <dependencies>
    <dependency>
      <groupId>org.opensearch.plugin</groupId>
      <artifactId>repository-s3</artifactId>
      <version>${opensearch.version}</version>
    </dependency>
  </dependencies>
</project>
