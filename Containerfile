# The console in a container. Publish its port on 127.0.0.1 only: docs/server/operation.md has the commands.
FROM python:3.15-slim
WORKDIR /build
COPY pyproject.toml setup.py constraints.txt README.md LICENSE NOTICE ./
COPY docs/supportable.1 docs/
COPY src src/
RUN pip install --no-cache-dir --constraint constraints.txt '.[serve]' \
    && useradd --uid 10001 --home-dir /data supportable \
    && install -d -o 10001 -m 700 /data
USER 10001
WORKDIR /data
ENV XDG_DATA_HOME=/data XDG_CACHE_HOME=/data/cache
VOLUME /data
EXPOSE 8910
HEALTHCHECK CMD ["python", "-c", "import urllib.request; urllib.request.urlopen('http://127.0.0.1:8910/healthz', timeout=5)"]
CMD ["supportable", "serve", "--in-container", "--no-link"]
