# The program, PostgreSQL and Caddy on one machine whose ports 80 and 443 the Internet reaches.
# Put two lines into .env beside this file, then: docker compose up -d
#   DOMAIN=thidua.example.vn
#   POSTGRES_PASSWORD=a long one, of letters and digits
# The one-time set-up link is printed by: docker compose exec thidua thidua admin
# Further settings go under `environment` below.

services:
  thidua:
    build: .
    restart: unless-stopped
    stop_grace_period: 20s
    environment:
      DATABASE_URL: postgresql+psycopg://thidua:${POSTGRES_PASSWORD:?}@postgres/thidua
      PUBLIC_URL: https://${DOMAIN:?}
      # Whichever private network Docker picks: no port is published, so only Caddy gets here.
      TRUSTED_PROXIES: 10.0.0.0/8, 172.16.0.0/12, 192.168.0.0/16
    volumes:
      - data:/data # files and nightly backups
      - keys:/keys # no backup may copy this one
    depends_on:
      postgres:
        condition: service_healthy

  postgres:
    image: postgres:17
    restart: unless-stopped
    environment:
      POSTGRES_USER: thidua
      POSTGRES_PASSWORD: ${POSTGRES_PASSWORD:?}
    volumes:
      - postgres:/var/lib/postgresql/data
    healthcheck:
      test: pg_isready -h 127.0.0.1 -U thidua
      interval: 5s
      retries: 20

  caddy:
    image: caddy:2
    restart: unless-stopped
    command: caddy reverse-proxy --from ${DOMAIN:?} --to thidua:8080
    ports:
      - "80:80"
      - "443:443"
    volumes:
      - caddy:/data

volumes:
  data:
  keys:
  postgres:
  caddy:
