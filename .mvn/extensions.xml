<?xml version="1.0" encoding="UTF-8"?>
<extensions xmlns="http://maven.apache.org/EXTENSIONS/1.1.0">
  <!-- Begins with the longest chain of modules, so that the server's tests do not run alone at the end. -->
  <extension>
    <groupId>io.takari.maven</groupId>
    <artifactId>takari-smart-builder</artifactId>
    <version>1.2.0</version>
  </extension>
</extensions>
