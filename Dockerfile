# The image of the operator: docker build -t ghcr.io/shardwright/shardwright:0.1.0 . (before Docker 23 with DOCKER_BUILDKIT=1)
FROM maven:3.9-eclipse-temurin-25 AS build
WORKDIR /src
COPY pom.xml .
COPY src src
COPY deploy/crds deploy/crds
# The build has no .git, so it needs --build-arg COMMIT="$(dev/commit)".
ARG COMMIT=unknown
RUN --mount=type=cache,target=/root/.m2 \
    mvn -q -B package -Dmaven.test.skip=true -Dquarkus.package.jar.type=uber-jar -Dcommit="$COMMIT" \
    && mv target/shardwright-*-runner.jar /shardwright.jar \
    && javac -d /training src/main/docker/Training.java

FROM eclipse-temurin:25-jre-noble
COPY --from=build /shardwright.jar /src/src/main/docker/jvm.options /app/
# A start, which leaves the classes that it loads in a cache for the starts to come.
RUN --mount=type=bind,from=build,source=/training,target=/training \
    java -cp /training Training java @/app/jvm.options -XX:AOTCacheOutput=/app/shardwright.aot -jar /app/shardwright.jar
# With an arena of malloc for each thread, freed memory would stay in many places.
ENV MALLOC_ARENA_MAX=1
USER 65532:65532
EXPOSE 8080
ENTRYPOINT ["java", "@/app/jvm.options", "-XX:AOTCache=/app/shardwright.aot", "-jar", "/app/shardwright.jar"]
