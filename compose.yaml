# JARVIS_HOST=192.168.1.20 docker compose up -d
# docker compose logs jarvis | grep /setup#
services:
  jarvis:
    image: jarvis:latest
    build: .
    restart: unless-stopped
    ports:
      - "5443:5443"
    environment:
      # Jarvis refuses requests for other names, and uses this one in its certificate and setup link.
      Jarvis__Server__AllowedHosts__0: ${JARVIS_HOST:?set it to the host name or IP address that you open in the browser}
      # docs/guide/data.md shows how to keep the key of the stored secrets outside the volume.
    volumes:
      - data:/var/lib/jarvis
    read_only: true
    tmpfs:
      - /tmp
    cap_drop:
      - ALL
    security_opt:
      - no-new-privileges:true
    mem_limit: 1g
    stop_grace_period: 60s
    # Repeats the image's health check, which Podman ignores in OCI images.
    healthcheck:
      test: ["CMD", "/usr/bin/jarvis", "health"]
      interval: 30s
      timeout: 15s
      start_period: 120s

volumes:
  data:
