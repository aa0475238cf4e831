# Runs Rookery with an embedded Postgres at http://127.0.0.1:3000:
#   docker compose --file deploy/compose.yaml up --detach
# To add a domain, HTTPS and a public IP address for voice, put this in deploy/.env:
#   COMPOSE_PROFILES=https
#   DOMAIN=chat.example.com
#   PUBLIC_URL=https://chat.example.com
#   MEDIA_ADDRESS=203.0.113.5
# For calls from networks that allow only port 443, use the built-in HTTPS instead: see docs/voice.md.
name: rookery
services:
  rookery:
    image: rookery
    build: {context: .., dockerfile: deploy/container/Dockerfile}
    restart: unless-stopped
    init: true
    read_only: true
    tmpfs: [/tmp]
    cap_drop: [ALL]
    security_opt: ["no-new-privileges:true"]
    stop_grace_period: 100s
    environment:
      ROOKERY_PUBLIC_URL: ${PUBLIC_URL:-}
      ROOKERY_MEDIA_ADDRESS: ${MEDIA_ADDRESS:-}
      ROOKERY_MEDIA_LAN_ADDRESS: ${MEDIA_LAN_ADDRESS:-}
      ROOKERY_MEDIA_UDP_PORT: 7882
      ROOKERY_MEDIA_TCP_PORT: ${MEDIA_TCP_PORT:-7881}
      TRUST_PROXY: uniquelocal # private addresses, where Docker and Podman put the proxy
    # For music bots on other machines, add "7883:7883/udp".
    ports: ["127.0.0.1:3000:3000", "7882:7882/udp", "${MEDIA_TCP_PORT:-7881}:${MEDIA_TCP_PORT:-7881}"]
    volumes: ["data:/data"]

  https:
    image: docker.io/library/caddy:2
    profiles: [https]
    restart: unless-stopped
    command: caddy reverse-proxy --from ${DOMAIN:-localhost} --to rookery:3000
    ports: ["80:80", "443:443"]
    volumes: ["certificates:/data"]

volumes:
  data:
  certificates:
