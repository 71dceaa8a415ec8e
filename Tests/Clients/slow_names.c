// Preloaded, it answers for names that end in .test: the file $NAMES/NAME has milliseconds to wait, and then an address, or "silence".
#define _GNU_SOURCE
#include <dlfcn.h>
#include <netdb.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

int getaddrinfo(const char *name, const char *service, const struct addrinfo *hints, struct addrinfo **found) {
    __typeof__(getaddrinfo) *real = dlsym(RTLD_NEXT, "getaddrinfo");
    if (!name || !strstr(name, ".test")) return real(name, service, hints, found);
    char path[4096], answer[64] = "silence";
    unsigned milliseconds = 0;
    snprintf(path, sizeof path, "%s/%s", getenv("NAMES"), name);
    FILE *file = fopen(path, "r");
    if (!file) return EAI_NONAME;
    fscanf(file, "%u %63s", &milliseconds, answer);
    fclose(file);
    usleep(milliseconds * 1000);
    return strcmp(answer, "silence") == 0 ? EAI_AGAIN : real(answer, service, hints, found);
}
