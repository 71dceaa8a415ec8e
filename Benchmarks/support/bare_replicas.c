// The least that three durable replicas can do for a request: no protocol, no rules, no database, one thread each.
//
//     bare_replicas PORT DIRECTORY
//
// Whatever one read of a client's socket gives is a request, so a client may have one in flight. The leader sends what
// has come to both followers, syncs it itself, and answers "+OK" once one of them has synced it too.
#define _GNU_SOURCE
#include <arpa/inet.h>
#include <fcntl.h>
#include <netinet/tcp.h>
#include <poll.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/epoll.h>
#include <unistd.h>

enum { FOLLOWERS = 2, REQUEST_BYTES = 256, REQUESTS = 1024, LOG_BYTES = 16 << 20 };

static char bytes[REQUEST_BYTES * REQUESTS];

static long must(long result, const char *what) {
    if (result >= 0) return result;
    perror(what);
    exit(1);
}

// Written once before, so that a sync has no size and no extent to write.
static int open_log(void) {
    int log = must(open(".", O_TMPFILE | O_WRONLY, 0600), "open");
    for (long at = 0; at < LOG_BYTES; at += 4096) must(write(log, bytes, 4096), "write");
    must(fsync(log), "fsync");
    return log;
}

static void store(int log, long count) {
    static long end;
    if (end + count > LOG_BYTES) end = 0;
    end += must(pwrite(log, bytes, count, end), "pwrite");
    must(fdatasync(log), "fdatasync");
}

static int without_delay(int connection) {
    must(setsockopt(connection, IPPROTO_TCP, TCP_NODELAY, &(int){1}, sizeof(int)), "setsockopt");
    return connection;
}

// Tells after each sync how many bytes it has had in all. Ends with the leader.
static void follow(struct sockaddr_in address) {
    int log = open_log(), leader = without_delay(must(socket(AF_INET, SOCK_STREAM, 0), "socket"));
    must(connect(leader, (struct sockaddr *)&address, sizeof address), "connect");
    for (int64_t count, stored = 0; (count = read(leader, bytes, sizeof bytes)) > 0;) {
        store(log, count);
        stored += count;
        must(write(leader, &stored, sizeof stored), "write");
    }
    exit(0);
}

static void await_one(struct pollfd *followers, int64_t sent) {
    for (int64_t stored = 0; stored < sent;) {
        must(poll(followers, FOLLOWERS, -1), "poll");
        for (int f = 0; f < FOLLOWERS; f++) {
            if (!followers[f].revents) continue;
            int64_t told[64];
            long count = read(followers[f].fd, told, sizeof told) / (long)sizeof *told;
            int64_t last = told[must(count - 1, "a follower has gone")];
            if (last > stored) stored = last;
        }
    }
}

static void watch(int poller, int socket) {
    must(epoll_ctl(poller, EPOLL_CTL_ADD, socket, &(struct epoll_event){EPOLLIN, {.fd = socket}}), "epoll_ctl");
}

static void lead(int listener, struct pollfd *followers) {
    int log = open_log(), poller = must(epoll_create1(0), "epoll_create1");
    watch(poller, listener);
    for (int64_t sent = 0;;) {
        struct epoll_event ready[REQUESTS];
        int asking[REQUESTS], asked = 0, events = must(epoll_wait(poller, ready, REQUESTS, -1), "epoll_wait");
        long count = 0;
        for (int e = 0; e < events; e++) {
            int socket = ready[e].data.fd;
            long more = socket == listener ? 0 : read(socket, bytes + count, REQUEST_BYTES);
            if (socket == listener) {
                watch(poller, without_delay(must(accept(listener, NULL, NULL), "accept")));
            } else if (more > 0) {
                count += more;
                asking[asked++] = socket;
            } else {
                close(socket);
            }
        }
        if (!asked) continue;
        for (int f = 0; f < FOLLOWERS; f++) must(write(followers[f].fd, bytes, count), "write");
        store(log, count);
        await_one(followers, sent += count);
        for (int a = 0; a < asked; a++) send(asking[a], "+OK\r\n", 5, MSG_NOSIGNAL);
    }
}

static int listen_at(struct sockaddr_in *address) {
    int listener = must(socket(AF_INET, SOCK_STREAM, 0), "socket");
    must(setsockopt(listener, SOL_SOCKET, SO_REUSEADDR, &(int){1}, sizeof(int)), "setsockopt");
    must(bind(listener, (struct sockaddr *)address, sizeof *address), "bind");
    must(getsockname(listener, (struct sockaddr *)address, &(socklen_t){sizeof *address}), "getsockname");
    must(listen(listener, REQUESTS), "listen");
    return listener;
}

int main(int count, char **words) {
    if (count != 3) return fputs("usage: bare_replicas PORT DIRECTORY\n", stderr), 2;
    must(chdir(words[2]), words[2]);
    struct sockaddr_in address = {.sin_family = AF_INET, .sin_addr = {htonl(INADDR_LOOPBACK)}};
    int peers = listen_at(&address);
    for (int f = 0; f < FOLLOWERS; f++)
        if (!must(fork(), "fork")) follow(address);
    struct pollfd followers[FOLLOWERS];
    for (int f = 0; f < FOLLOWERS; f++)
        followers[f] = (struct pollfd){without_delay(must(accept(peers, NULL, NULL), "accept")), POLLIN, 0};
    address.sin_port = htons(atoi(words[1]));
    lead(listen_at(&address), followers);
}
