# A watcher for a Jarvis on another machine. Settings → Watchers shows the command that pairs and starts it.
name: jarvis-watcher
services:
  watcher:
    image: jarvis:latest
    command: ["watch"]
    restart: unless-stopped
    volumes:
      - data:/var/lib/jarvis
    read_only: true
    tmpfs:
      - /tmp
    cap_drop:
      - ALL
    security_opt:
      - no-new-privileges:true
    mem_limit: 512m
    # The image's health check asks the server's port, and a watcher opens none. Jarvis reports a silent watcher.
    healthcheck:
      disable: true

volumes:
  data:
