# docker build -t thidua-bot .
# docker run -d --name thidua -p 127.0.0.1:8080:8080 -v thidua:/data -v thidua-keys:/keys \
#   -e PUBLIC_URL=https://… -e TRUSTED_PROXIES=172.17.0.1 thidua-bot
# docker exec thidua thidua admin    # prints the set-up link
# A proxy on the host arrives from Docker's gateway, 172.17.0.1 by default. With only a bot, leave both settings out.
FROM python:3.14-slim

RUN useradd --system --uid 10001 thidua && install -d -o thidua -m 700 /data /keys
WORKDIR /build
COPY requirements.lock ./
RUN pip install --no-cache-dir --require-hashes -r requirements.lock
COPY pyproject.toml README.md LICENSE .env.example ./
COPY docs/thidua.service docs/Caddyfile docs/office.Caddyfile docs/nginx.conf docs/operations.md docs/
COPY models models
COPY handlers handlers
COPY bot bot
RUN pip install --no-cache-dir --no-deps . && rm -r /build/*

USER thidua
WORKDIR /data
# /data holds the database, the files and a .env if there is one. /keys holds the keys of secret
# ballots, a volume of its own that no backup may copy.
ENV THIDUA_HOME=/data KEYS_DIR=/keys WEB_LISTEN=0.0.0.0:8080
VOLUME ["/data", "/keys"]
EXPOSE 8080
HEALTHCHECK --start-period=60s CMD ["python", "-c", "from urllib.request import urlopen; urlopen('http://127.0.0.1:8080/live')"]
ENTRYPOINT ["thidua"]
CMD ["run"]
