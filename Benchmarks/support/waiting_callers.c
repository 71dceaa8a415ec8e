// Callers of Redis or etcd, each of which waits for its answer before it asks again.
//
//     waiting_callers PORT CONNECTIONS SECONDS LEVELS redis SCRIPT_SHA DEPTH
//     waiting_callers PORT CONNECTIONS SECONDS LEVELS etcd
//
// A connection to Redis sends DEPTH scripts and one WAIT together; redis-benchmark can send only one command as a request.
// A connection to etcd has one gRPC call in flight; Debian has no load generator for that.
// After a second of warming up, the program prints requests a second, and p50 and p99 in ms.
#include <arpa/inet.h>
#include <netinet/tcp.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/epoll.h>
#include <time.h>
#include <unistd.h>

enum { CALLERS_MAX = 1024, DEPTH_MAX = 256, TIMES_MAX = 1 << 24 };

struct caller {
    int socket, answers, stream, buffered;
    double asked_at;
    unsigned char buffer[1024];
};

static float times[TIMES_MAX];
static const char *script;
static int levels, depth = 1;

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

static void ask_redis(struct caller *caller) {
    char request[80 * (DEPTH_MAX + 1)];
    int count = 0;
    for (int n = 0; n < depth; n++) count += sprintf(request + count, "EVALSHA %.40s 1 level:%012d\r\n", script, rand() % levels);
    count += sprintf(request + count, "WAIT 1 0\r\n");
    caller->answers = 0;
    must(write(caller->socket, request, count), "write");
}

// All answers are numbers, of a line each.
static int has_redis_answered(struct caller *caller) {
    char answer[16 * DEPTH_MAX] = {0};
    long count = must(read(caller->socket, answer, sizeof answer - 1), "read");
    if (!count || strchr(answer, '-')) fprintf(stderr, "Redis said: %s\n", answer), exit(1);
    for (int at = 0; at < count; at++) caller->answers += answer[at] == '\n';
    return caller->answers == depth + 1;
}

// The parts of HTTP/2 (RFC 9113) that one small call at a time needs.
enum { DATA = 0, HEADERS = 1, SETTINGS = 4, PING = 6, WINDOW_UPDATE = 8 };
enum { END_STREAM = 1, ACK = 1, END_HEADERS = 4, FRAME_HEAD = 9, MESSAGE_HEAD = 5 };

// Writes a frame of fewer than 256 bytes, and returns its end.
static char *frame(char *to, int type, int flags, int stream, const void *payload, int count) {
    char head[FRAME_HEAD] = {0, 0, count, type, flags, stream >> 24, stream >> 16, stream >> 8, stream};
    memcpy(to, head, FRAME_HEAD);
    memcpy(to + FRAME_HEAD, payload, count);
    return to + FRAME_HEAD + count;
}

// Writes a protobuf field of fewer than 128 bytes, and returns its end.
static char *field(char *to, int number, const char *from, const char *end) {
    *to++ = number << 3 | 2;
    *to++ = end - from;
    memcpy(to, from, end - from);
    return to + (end - from);
}

// Sends a transaction that stores a reservation if its key is new.
static void ask_etcd(struct caller *caller) {
    // POST, http, the path, the authority and the content type, as indexes of HPACK's static table and plain texts.
    static const char headers[] = "\x83\x86\x04\x14/etcdserverpb.KV/Txn\x01\x04" "etcd\x0f\x10\x10" "application/grpc";
    static const char value[] = "{\"units\":1,\"state\":\"held\"}";
    char key[48], *key_end = key + sprintf(key, "held/%07d/%08x%08x", rand() % levels, rand(), rand());
    // The target CREATE, and a create_revision of 0.
    char compare[64] = {0x10, 1, 0x28, 0}, put[96], operation[96], message[192] = {0}, request[512], *end = request;
    char *put_end = field(field(put, 1, key, key_end), 2, value, value + sizeof value - 1);
    char *message_end = field(message + MESSAGE_HEAD, 1, compare, field(compare + 4, 3, key, key_end));
    message_end = field(message_end, 2, operation, field(operation, 2, put, put_end));
    message[MESSAGE_HEAD - 1] = message_end - message - MESSAGE_HEAD;
    if (!caller->stream) {
        end = frame(stpcpy(end, "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n"), SETTINGS, 0, 0, "", 0);
        // A gibibyte lasts for all the answers of a run.
        end = frame(end, WINDOW_UPDATE, 0, 0, "\x40\0\0\0", 4);
    }
    caller->stream += caller->stream ? 2 : 1;
    caller->answers = 0;
    end = frame(end, HEADERS, END_HEADERS, caller->stream, headers, sizeof headers - 1);
    end = frame(end, DATA, END_STREAM, caller->stream, message, message_end - message);
    must(write(caller->socket, request, end - request), "write");
}

static int has_etcd_answered(struct caller *caller) {
    unsigned char *head = caller->buffer, *end = head + caller->buffered;
    long received = must(read(caller->socket, end, sizeof caller->buffer - caller->buffered), "read");
    if (!received) fputs("etcd closed a connection\n", stderr), exit(1);
    int is_done = 0;
    for (end += received; end - head >= FRAME_HEAD && end - head >= FRAME_HEAD + (head[1] << 8 | head[2]);) {
        int count = head[1] << 8 | head[2], type = head[3], flags = head[4];
        unsigned char *payload = head + FRAME_HEAD;
        char reply[FRAME_HEAD + 8];
        if ((type == SETTINGS || type == PING) && !(flags & ACK))
            must(write(caller->socket, reply, frame(reply, type, ACK, 0, payload, type == PING ? 8 : 0) - reply), "write");
        // The field `succeeded` follows the response's header.
        if (type == DATA) caller->answers = !memcmp(payload + MESSAGE_HEAD + 2 + payload[MESSAGE_HEAD + 1], "\x10\x01", 2);
        is_done |= type == HEADERS && flags & END_STREAM;
        head = payload + count;
    }
    caller->buffered = end - head;
    memmove(caller->buffer, head, caller->buffered);
    if (is_done && !caller->answers) fputs("etcd did not store a reservation\n", stderr), exit(1);
    return is_done;
}

static void ask(struct caller *caller) {
    caller->asked_at = now();
    script ? ask_redis(caller) : ask_etcd(caller);
}

static int ascending(const void *first, const void *second) {
    float a = *(const float *)first, b = *(const float *)second;
    return (a > b) - (a < b);
}

int main(int count, char **words) {
    if (count == 8) script = words[6], depth = atoi(words[7]);
    if ((count != 6 && count != 8) || atoi(words[2]) > CALLERS_MAX || depth > DEPTH_MAX)
        return fputs("usage: waiting_callers PORT CONNECTIONS SECONDS LEVELS (etcd | redis SCRIPT_SHA DEPTH)\n", stderr), 2;
    int seconds = atoi(words[3]), poller = must(epoll_create1(0), "epoll_create1");
    levels = atoi(words[4]);
    struct sockaddr_in address = {.sin_family = AF_INET, .sin_port = htons(atoi(words[1])), .sin_addr = {htonl(INADDR_LOOPBACK)}};
    static struct caller callers[CALLERS_MAX];
    for (struct caller *caller = callers; caller < callers + atoi(words[2]); caller++) {
        caller->socket = must(socket(AF_INET, SOCK_STREAM, 0), "socket");
        must(setsockopt(caller->socket, IPPROTO_TCP, TCP_NODELAY, &(int){1}, sizeof(int)), "setsockopt");
        must(connect(caller->socket, (struct sockaddr *)&address, sizeof address), "connect");
        must(epoll_ctl(poller, EPOLL_CTL_ADD, caller->socket, &(struct epoll_event){EPOLLIN, {caller}}), "epoll_ctl");
        ask(caller);
    }
    long done = 0;
    for (double start = now() + 1; now() < start + seconds;) {
        struct epoll_event ready[CALLERS_MAX];
        for (int events = must(epoll_wait(poller, ready, CALLERS_MAX, 100), "epoll_wait"), e = 0; e < events; e++) {
            struct caller *caller = ready[e].data.ptr;
            if (!(script ? has_redis_answered(caller) : has_etcd_answered(caller))) continue;
            double time = now();
            if (time >= start && done < TIMES_MAX) times[done++] = 1000 * (time - caller->asked_at);
            ask(caller);
        }
    }
    qsort(times, done, sizeof *times, ascending);
    printf("%f %f %f\n", (double)done * depth / seconds, times[done / 2], times[done * 99 / 100]);
}
