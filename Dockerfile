# Builds the Jarvis image from source, for amd64 or arm64: docker build -t jarvis .
# "make dist" builds an equivalent image without Docker.
FROM --platform=$BUILDPLATFORM node:22-bookworm-slim AS node

FROM --platform=$BUILDPLATFORM mcr.microsoft.com/dotnet/sdk:10.0 AS build
ARG TARGETARCH
COPY --from=node /usr/local /usr/local
WORKDIR /src
COPY . .
# The package is only unpacked below, and a release's compression takes minutes.
RUN DEB_COMPRESSION=0 packaging/dist.sh web "publish-$TARGETARCH" "deb-$TARGETARCH" && mv artifacts/dist/*.deb /jarvis.deb

FROM debian:trixie-slim
RUN --mount=from=build,source=/jarvis.deb,target=/tmp/jarvis.deb \
    --mount=source=packaging/image/setup.sh,target=/tmp/setup.sh \
    sh /tmp/setup.sh dependencies /tmp/jarvis.deb && sh /tmp/setup.sh package /tmp/jarvis.deb
LABEL org.opencontainers.image.title=Jarvis
ENV JARVIS_CONFIG=/etc/jarvis/jarvis.json
USER 10001:10001
WORKDIR /var/lib/jarvis
VOLUME /var/lib/jarvis
EXPOSE 5443
HEALTHCHECK --interval=30s --timeout=15s --start-period=120s --retries=3 CMD ["/usr/bin/jarvis", "health"]
ENTRYPOINT ["/usr/bin/jarvis"]
CMD ["serve"]
