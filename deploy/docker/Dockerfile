# The lock server and the command, from the tarball. Keep only one version of the tarball in target/dist.
#   deploy/package && docker build -f deploy/docker/Dockerfile -t locker-server target/dist
#
# Without a Docker daemon or access to a registry, build the image as root, on a Debian base:
#   debootstrap --variant=minbase --include=openjdk-25-jre-headless trixie base
#   c=$(buildah from scratch) && buildah add "$c" base / && buildah config --env PATH=/usr/sbin:/usr/bin "$c"
#   buildah commit --rm "$c" java-base
#   buildah build --isolation chroot --from localhost/java-base -f deploy/docker/Dockerfile -t locker-server target/dist
FROM eclipse-temurin:25-jre
RUN useradd --system --create-home --uid 10001 locker && mkdir /data && chown locker /data
ADD locker-[0-9]*.tar.gz /opt/
USER 10001
VOLUME /data
EXPOSE 7420 7421 7422
ENV PATH=/opt/locker/bin:$PATH LOCKER_SERVER_DATA=/data LOCKER_JAVA_OPTIONS=-XX:MaxRAMPercentage=60
ENTRYPOINT ["locker", "server"]
