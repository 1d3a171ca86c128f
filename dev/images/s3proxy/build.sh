# An S3 server for tests, which checks signatures and keeps objects as files. Its settings, keys among them, come as
# the file /etc/s3proxy/s3proxy.properties; objects belong on a volume.
# shellcheck shell=bash

S3PROXY_IMAGE=shardwright.dev/test/s3proxy:$S3PROXY_VERSION

build_s3proxy() {
  # It holds every signed request in memory while it checks the signature.
  java_server "$S3PROXY_IMAGE" '{"User": "1000:0", "WorkingDir": "/tmp", "ExposedPorts": {"8080/tcp": {}},
    "Env": ["PATH=/usr/lib/java/bin:/usr/sbin:/usr/bin"],
    "Entrypoint": ["java", "-Xmx384m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-XX:+ExitOnOutOfMemoryError", "-jar", "/usr/share/s3proxy/s3proxy.jar",
      "--properties", "/etc/s3proxy/s3proxy.properties"]}' \
    s3proxy_server "$HERE/s3proxy/build.sh"
}

s3proxy_server() {
  mkdir -p usr/share/s3proxy etc/s3proxy
  (cd usr/share/s3proxy && fetch "org.gaul:s3proxy:$S3PROXY_VERSION:jar:jar-with-dependencies")
  mv usr/share/s3proxy/*.jar usr/share/s3proxy/s3proxy.jar
  chown -R 0:0 .
  chmod -R u=rwX,go=rX .
}
