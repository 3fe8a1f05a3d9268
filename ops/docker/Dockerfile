# What a process of a cell runs in when it is attacked (./lockstep chaos): a Debian with the tools that break networks,
# clocks and disks, and Python for bots. JDK, class path, settings and data directories are mounted into it.
#
#   docker build -t lockstep-chaos ops/docker                               with a registry
#   ops/docker/build                                                        with or without one
ARG BASE=debian:bookworm-slim
FROM ${BASE}
RUN command -v iptables >/dev/null && command -v tc >/dev/null && command -v strace >/dev/null \
        && ls /usr/lib/*/faketime/libfaketime.so.1 >/dev/null 2>&1 && python3 -c 'import numpy' 2>/dev/null \
    || { apt-get update && apt-get install -y --no-install-recommends \
            iproute2 iptables libfaketime procps python3-numpy strace && rm -rf /var/lib/apt/lists/*; }
# The same path on every architecture, for LD_PRELOAD.
RUN ln -sf /usr/lib/*/faketime/libfaketime.so.1 /usr/local/lib/libfaketime.so
