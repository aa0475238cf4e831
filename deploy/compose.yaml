# Runs Rookery with an embedded Postgres at http://127.0.0.1:3000:
#   docker compose --file deploy/compose.yaml up --detach
# Settings go in deploy/.env. For HTTPS, voice or a ready image, see docs/install.md.
name: rookery
services:
  rookery:
    image: ${SERVER_IMAGE:-rookery} # not ROOKERY_IMAGE, which the server would reject as a misspelled setting
    build: {context: .., dockerfile: deploy/container/Dockerfile}
    restart: unless-stopped
    init: true
    read_only: true
    tmpfs: [/tmp]
    cap_drop: [ALL]
    security_opt: ["no-new-privileges:true"]
    stop_grace_period: 100s
    env_file: [{path: .env, required: false}]
    # These override env_file, so each reads its own name. The short names keep older .env files working.
    environment:
      ROOKERY_PUBLIC_URL: ${PUBLIC_URL:-${ROOKERY_PUBLIC_URL:-}}
      ROOKERY_MEDIA_ADDRESS: ${MEDIA_ADDRESS:-${ROOKERY_MEDIA_ADDRESS:-}}
      ROOKERY_MEDIA_LAN_ADDRESS: ${MEDIA_LAN_ADDRESS:-${ROOKERY_MEDIA_LAN_ADDRESS:-}}
      ROOKERY_MEDIA_UDP_PORT: &udp ${ROOKERY_MEDIA_UDP_PORT:-7882}
      ROOKERY_MEDIA_TCP_PORT: &tcp ${MEDIA_TCP_PORT:-${ROOKERY_MEDIA_TCP_PORT:-7881}}
      TRUST_PROXY: ${TRUST_PROXY-uniquelocal} # private addresses, where Docker and Podman put the proxy
    # For music bots on other machines, add "7883:7883/udp".
    ports:
      - 127.0.0.1:3000:3000
      - {published: *udp, target: *udp, protocol: udp}
      - {published: *tcp, target: *tcp, protocol: tcp} # remove this line if you set the port to 0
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
