/*
 * A preloaded library that delays or fails a process's fsyncs. The file that MACHINE_FAULT names holds the delay in milliseconds, and
 * optionally a part of the paths whose fsync fails. Mapped files have the path "mapped". The path "log-stream" drops the log's
 * data packets instead, and lets its heartbeats pass.
 */
#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/syscall.h>
#include <unistd.h>

static int fails(const char *path, int is_delayed) {
    unsigned delay_ms = 0;
    char part[256];
    FILE *control = fopen(getenv("MACHINE_FAULT"), "r");
    if (control == NULL) {
        return 0;
    }
    int fields = fscanf(control, "%u %255s", &delay_ms, part);
    fclose(control);
    if (is_delayed) {
        usleep(delay_ms * 1000);
    }
    errno = EIO;
    return fields == 2 && strstr(path, part) != NULL;
}

static int sync_file(long call, int fd) {
    char link[32];
    char path[4096] = "";
    snprintf(link, sizeof link, "/proc/self/fd/%d", fd);
    return readlink(link, path, sizeof path - 1) > 0 && fails(path, 1) ? -1 : syscall(call, fd);
}

int fsync(int fd) { return sync_file(SYS_fsync, fd); }

int fdatasync(int fd) { return sync_file(SYS_fdatasync, fd); }

int msync(void *address, size_t length, int flags) { return fails("mapped", 1) ? -1 : syscall(SYS_msync, address, length, flags); }

ssize_t sendto(int fd, const void *packet, size_t length, int flags, const struct sockaddr *to, socklen_t to_length) {
    enum { HEADER_LENGTH = 32, DATA_FRAME = 1, LOG_STREAM = 100 };
    const int *header = packet;
    if (length > HEADER_LENGTH && header[1] >> 16 == DATA_FRAME && header[4] == LOG_STREAM && fails("log-stream", 0)) {
        return length;
    }
    return syscall(SYS_sendto, fd, packet, length, flags, to, to_length);
}
