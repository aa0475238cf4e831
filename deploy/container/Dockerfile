# The image for linux/amd64 and linux/arm64, with an embedded Postgres. See deploy/docs/install.md for how to build it.
FROM --platform=$BUILDPLATFORM docker.io/library/golang:1.27 AS build
ARG TARGETARCH
WORKDIR /src
COPY go.mod go.sum ./
COPY cmd/rookery-media/go.mod cmd/rookery-media/go.sum cmd/rookery-media/
RUN go mod download && go -C cmd/rookery-media mod download
COPY . .
RUN export CGO_ENABLED=0 GOARCH=$TARGETARCH GOFLAGS="$(grep ^- deploy/package/goflags)" \
 && go build -ldflags "-s -w" -o /rookery ./cmd/rookery \
 && go -C cmd/rookery-media build -ldflags "-s -w" -o /rookery-media

FROM docker.io/library/debian:trixie-slim
# Optional packages. ffmpeg makes the previews of videos and HEIC photos, and is larger than everything else combined.
ARG PACKAGES=ffmpeg
# When adding a newer Postgres version, keep this version too: upgrading existing data needs it. The Postgres JIT compiler is
# removed because the server doesn't use it and it would take up a third of the image.
RUN mkdir /etc/postgresql-common \
 && echo "create_main_cluster = false" >/etc/postgresql-common/createcluster.conf \
 && apt-get update \
 && apt-get install --yes --no-install-recommends ca-certificates postgresql-17 $PACKAGES \
 && rm -rf /var/lib/apt/lists/* /usr/lib/*-linux-gnu/libLLVM* /usr/lib/*-linux-gnu/libz3* /usr/lib/postgresql/*/lib/bitcode \
 && useradd --system --uid 10001 --home-dir /data --shell /usr/sbin/nologin rookery \
 && install --directory --owner=rookery --mode=0750 /data
COPY --from=build /rookery /rookery-media /usr/bin/
COPY --from=build /src/httpapi/license/notices.txt /usr/share/doc/rookery/
USER 10001
ENV ROOKERY_DATA=/data ROOKERY_LISTEN=0.0.0.0:3000
VOLUME /data
EXPOSE 3000/tcp 7881/tcp 7882/udp 7883/udp
# The first start creates the database, and migrations after an upgrade can take minutes.
HEALTHCHECK --start-period=10m CMD ["bash", "-c", "exec 3<>/dev/tcp/127.0.0.1/3000 && printf 'GET /readyz HTTP/1.0\\r\\n\\r\\n' >&3 && grep -q '^HTTP/1.[01] 200' <&3"]
ENTRYPOINT ["rookery"]
CMD ["serve"]
