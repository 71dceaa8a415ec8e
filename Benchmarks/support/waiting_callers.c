// Callers of Redis who wait for a replica after each script; redis-benchmark can send only one command as a request.
//
//     waiting_callers PORT CALLERS SECONDS SCRIPT_SHA LEVELS
//
// Each has a connection and one request in flight. After a second of warming up, it prints requests a second, and p50 and p99 in ms.
#include <arpa/inet.h>
#include <netinet/tcp.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/epoll.h>
#include <time.h>
#include <unistd.h>

enum { CALLERS_MAX = 1024, TIMES_MAX = 1 << 24 };

struct caller {
    int socket, lines;
    double asked_at;
};

static float times[TIMES_MAX];

static long must(long result, const char *what) {
    if (result >= 0) return result;
    perror(what);
    exit(1);
}

static double now(void) {
    struct timespec time;
    clock_gettime(CLOCK_MONOTONIC, &time);
    return time.tv_sec + time.tv_nsec / 1e9;
}

static void ask(struct caller *caller, const char *script, int levels) {
    char request[256];
    int count = sprintf(request, "EVALSHA %.40s 1 level:%012d\r\nWAIT 1 0\r\n", script, rand() % levels);
    caller->lines = 0;
    caller->asked_at = now();
    must(write(caller->socket, request, count), "write");
}

// Both answers are numbers, of a line each.
static int is_answered(struct caller *caller) {
    char answer[256] = {0};
    long count = must(read(caller->socket, answer, sizeof answer - 1), "read");
    if (!count || strchr(answer, '-')) fprintf(stderr, "Redis said: %s\n", answer), exit(1);
    for (int at = 0; at < count; at++) caller->lines += answer[at] == '\n';
    return caller->lines == 2;
}

static int ascending(const void *first, const void *second) {
    float a = *(const float *)first, b = *(const float *)second;
    return (a > b) - (a < b);
}

int main(int count, char **words) {
    if (count != 6 || atoi(words[2]) > CALLERS_MAX)
        return fputs("usage: waiting_callers PORT CALLERS SECONDS SCRIPT_SHA LEVELS\n", stderr), 2;
    int seconds = atoi(words[3]), levels = atoi(words[5]), poller = must(epoll_create1(0), "epoll_create1");
    struct sockaddr_in address = {.sin_family = AF_INET, .sin_port = htons(atoi(words[1])), .sin_addr = {htonl(INADDR_LOOPBACK)}};
    static struct caller callers[CALLERS_MAX];
    for (struct caller *caller = callers; caller < callers + atoi(words[2]); caller++) {
        caller->socket = must(socket(AF_INET, SOCK_STREAM, 0), "socket");
        must(setsockopt(caller->socket, IPPROTO_TCP, TCP_NODELAY, &(int){1}, sizeof(int)), "setsockopt");
        must(connect(caller->socket, (struct sockaddr *)&address, sizeof address), "connect");
        must(epoll_ctl(poller, EPOLL_CTL_ADD, caller->socket, &(struct epoll_event){EPOLLIN, {caller}}), "epoll_ctl");
        ask(caller, words[4], levels);
    }
    long done = 0;
    for (double start = now() + 1; now() < start + seconds;) {
        struct epoll_event ready[CALLERS_MAX];
        for (int events = must(epoll_wait(poller, ready, CALLERS_MAX, 100), "epoll_wait"), e = 0; e < events; e++) {
            struct caller *caller = ready[e].data.ptr;
            if (!is_answered(caller)) continue;
            double time = now();
            if (time >= start && done < TIMES_MAX) times[done++] = 1000 * (time - caller->asked_at);
            ask(caller, words[4], levels);
        }
    }
    qsort(times, done, sizeof *times, ascending);
    printf("%f %f %f\n", (double)done / seconds, times[done / 2], times[done * 99 / 100]);
}
