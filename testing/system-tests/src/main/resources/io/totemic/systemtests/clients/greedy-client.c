/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 *
 * A client of the node on this host that takes all it is allowed to, or a modest one. It ends with a line
 * "@bench DONE" and three numbers, which each mode explains.
 *
 *     greedy-client MODE SECONDS [ARGUMENTS]
 */
#define _GNU_SOURCE
#include <arpa/inet.h>
#include <corosync/cpg.h>
#include <poll.h>
#include <pthread.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <time.h>
#include <unistd.h>

#define SENDERS_MAX 64
#define SOCKETS 150
/* Fifty clients hold more than a port admits. */
#define HTTP_SOCKETS 30

/* What is needed of corosync/cmap.h, so that the library alone is enough. */
#define CMAP_TRACK_MODIFY 2
#define CMAP_TRACK_ADD 4
#define CMAP_TRACK_PREFIX 8
typedef uint64_t cmap_handle_t;
int cmap_initialize(cmap_handle_t *);
int cmap_finalize(cmap_handle_t);
int cmap_set_string(cmap_handle_t, const char *, const char *);
int cmap_set_uint8(cmap_handle_t, const char *, uint8_t);
int cmap_iter_init(cmap_handle_t, const char *, uint64_t *);
int cmap_track_add(cmap_handle_t, const char *, int32_t, void (*)(void), void *, uint64_t *);

static double end_s;
static cpg_handle_t cpg;
static volatile long members, delivered, wrong, is_cut_off;
static unsigned long order;
static long slow_us;

static double now_s(void) {
    struct timespec now;
    clock_gettime(CLOCK_MONOTONIC, &now);
    return now.tv_sec + now.tv_nsec / 1e9;
}

static int is_running(void) {
    return now_s() < end_s;
}

static int done(long first, long second, long third) {
    printf("@bench DONE %ld %ld %ld\n", first, second, third);
    fflush(stdout);
    /* The scenario ends this process when it has read the line. */
    return getchar() == EOF;
}

/* A message begins with its number. Each 4 KiB further on depends on the place and the sender. */
static long *message_of(size_t bytes) {
    long *words = calloc(1, bytes);
    for (size_t at = 512; at < bytes / sizeof(long); at += 512) words[at] = at * getpid();
    return words;
}

static void on_message(cpg_handle_t h, const struct cpg_name *g, uint32_t node, uint32_t pid, void *m, size_t bytes) {
    static uint32_t senders[SENDERS_MAX];
    static long numbers[SENDERS_MAX];
    const long *words = m;
    int sender = 0;
    while (sender < SENDERS_MAX - 1 && senders[sender] != pid && senders[sender] != 0) sender++;
    if (senders[sender] == pid && words[0] != numbers[sender] + 1) wrong++;
    senders[sender] = pid;
    numbers[sender] = words[0];
    for (size_t at = 512; at < bytes / sizeof(long); at += 512) wrong += words[at] != (long) (at * pid);
    order = order * 31 + pid;
    delivered++;
    if (slow_us > 0 && is_running()) usleep(slow_us);
}

static void on_change(cpg_handle_t h, const struct cpg_name *g, const struct cpg_address *all, size_t count,
                      const struct cpg_address *left, size_t l, const struct cpg_address *joined, size_t j) {
    if ((long) count > members) members = count;
}

static int join(const char *name) {
    cpg_callbacks_t callbacks = {on_message, on_change};
    struct cpg_name group = {strlen(name)};
    int result;
    memcpy(group.value, name, group.length);
    while ((result = cpg_initialize(&cpg, &callbacks)) != CS_OK && is_running()) usleep(10000);
    while (result == CS_OK && (result = cpg_join(cpg, &group)) == CS_ERR_TRY_AGAIN && is_running()) {
        result = CS_OK;
        usleep(10000);
    }
    return result == CS_OK;
}

static void *dispatch_for_ever(void *unused) {
    is_cut_off = cpg_dispatch(cpg, CS_DISPATCH_BLOCKING) != CS_OK;
    return NULL;
}

static void dispatch(int how) {
    struct pollfd events = {0, POLLIN};
    cpg_fd_get(cpg, &events.fd);
    poll(&events, 1, 10);
    const int result = cpg_dispatch(cpg, how);
    if (result != CS_OK && result != CS_ERR_TRY_AGAIN) is_cut_off = 1;
}

static void wait_a_little(int has_thread) {
    if (has_thread) {
        usleep(10000);
    } else {
        dispatch(CS_DISPATCH_ALL);
    }
}

/* Sends one message, if it has bytes, when the group is complete. Messages received, wrong ones, their order. */
static int long_message(const char *group, size_t bytes, long all, long senders, int has_thread) {
    struct iovec message = {message_of(bytes), bytes};
    pthread_t thread;
    int result = CS_OK;
    if (!join(group)) return done(0, 1, 0);
    if (has_thread) pthread_create(&thread, NULL, dispatch_for_ever, NULL);
    while (members < all && is_running()) wait_a_little(has_thread);
    while (bytes > 0 && (result = cpg_mcast_joined(cpg, CPG_TYPE_AGREED, &message, 1)) == CS_ERR_TRY_AGAIN
           && is_running()) {
        wait_a_little(has_thread);
    }
    while (result == CS_OK && delivered < senders && !is_cut_off && is_running()) wait_a_little(has_thread);
    return done(delivered, wrong, order % 1000000007);
}

/* Sends without pause and reads slowly. Messages received, wrong or missing ones, whether it was disconnected. */
static int flood(const char *group, size_t bytes) {
    long *words = message_of(bytes);
    struct iovec message = {words, bytes};
    slow_us = bytes / 4;
    if (!join(group)) return done(0, 1, 0);
    while (is_running() && !is_cut_off) {
        while (is_running() && cpg_mcast_joined(cpg, CPG_TYPE_AGREED, &message, 1) == CS_OK) words[0]++;
        dispatch(CS_DISPATCH_ONE_NONBLOCKING);
    }
    return done(delivered, wrong, is_cut_off);
}

/* Sends without pause, never reads, and comes back when it is disconnected. Messages sent, 0, connections. */
static int deaf(const char *group, size_t bytes) {
    struct iovec message = {message_of(bytes), bytes};
    long sent = 0, connections = 0;
    while (is_running() && join(group)) {
        int result = CS_OK;
        for (connections++; is_running() && (result == CS_OK || result == CS_ERR_TRY_AGAIN);) {
            result = cpg_mcast_joined(cpg, CPG_TYPE_AGREED, &message, 1);
            sent += result == CS_OK;
            if (result != CS_OK) usleep(50000);
        }
        if (is_running()) cpg_finalize(cpg);
    }
    return done(sent, 0, connections);
}

static void on_key(void) {}

/* Adds keys, or trackers and iterators that it never reads. Calls that succeeded, 0, refusals. */
static int fill_cmap(int is_keys) {
    static char value[16000], key[64];
    long taken = 0, refused = 0, keys = 0;
    cmap_handle_t cmap = 0;
    while (is_running()) {
        uint64_t handle;
        if (cmap == 0 && cmap_initialize(&cmap) != CS_OK) cmap = 0;
        /* The character that is longest in JSON. */
        memset(value, 1 + taken % 2, sizeof(value) - 1);
        snprintf(key, sizeof(key), "greedy.%d.%ld", getpid(), keys);
        const int result = is_keys ? cmap_set_string(cmap, key, value)
            : (taken + refused) % 50 == 0 ? cmap_iter_init(cmap, "", &handle)
            : cmap_track_add(cmap, "greedy.", CMAP_TRACK_PREFIX | CMAP_TRACK_ADD | CMAP_TRACK_MODIFY, on_key, NULL,
                             &handle);
        taken += result == CS_OK;
        keys = result == CS_OK ? keys + 1 : 0;
        if (result != CS_OK) {
            refused += result == CS_ERR_NO_MEMORY;
            if (result != CS_ERR_NO_MEMORY && cmap != 0) {
                cmap_finalize(cmap);
                cmap = 0;
            }
            usleep(100000);
        }
    }
    return done(taken, 0, refused);
}

/* Connects as often as it can. Connections, 0, refusals. */
static int connections(void) {
    long taken = 0, refused = 0;
    while (is_running()) {
        cmap_handle_t cmap;
        if (taken < SOCKETS && cmap_initialize(&cmap) == CS_OK) {
            taken++;
        } else {
            refused += taken < SOCKETS;
            usleep(200000);
        }
    }
    return done(taken, 0, refused);
}

static int open_http(int port, int buffer_bytes, int patience_ms) {
    const int http = socket(AF_INET, SOCK_STREAM, 0);
    const struct sockaddr_in node = {AF_INET, htons(port), {htonl(INADDR_LOOPBACK)}};
    const struct timeval patience = {patience_ms / 1000, patience_ms % 1000 * 1000};
    setsockopt(http, SOL_SOCKET, SO_RCVBUF, &buffer_bytes, sizeof(buffer_bytes));
    setsockopt(http, SOL_SOCKET, SO_SNDTIMEO, &patience, sizeof(patience));
    setsockopt(http, SOL_SOCKET, SO_RCVTIMEO, &patience, sizeof(patience));
    connect(http, (const struct sockaddr *) &node, sizeof(node));
    return http;
}

/* Opens connections with a request of that kind, and reads nothing. Connections, 0, 0. */
static int http(int port, const char *kind) {
    static char request[500000];
    const char *path = !strcmp(kind, "listeners") ? "/cluster/events" : "/cluster/cmap";
    int length = sprintf(request, "GET %s HTTP/1.1\r\nHost: localhost\r\n", path);
    if (!strcmp(kind, "heads")) {
        for (int i = getpid() % 2 ? 53 : 0; i < 60; i++) length += sprintf(request + length, "X-%d: %08000d\r\n", i, i);
    } else if (!strcmp(kind, "bodies")) {
        length += sprintf(request + length, "Content-Length: 40000\r\n\r\n%039000d", 0);
    } else {
        length += sprintf(request + length, "Accept: text/event-stream, */*\r\n\r\n");
    }
    long opened = 0;
    for (; is_running(); usleep(400000)) {
        if (opened < HTTP_SOCKETS) {
            send(open_http(port, 4096, 100), request, length, 0);
            opened++;
        }
    }
    return done(opened, 0, 0);
}

static char *get(int port, const char *path) {
    static char response[1 << 18];
    const int node = open_http(port, 1 << 16, 15000);
    long length = 0, more;
    dprintf(node, "GET %s HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n", path);
    while ((more = read(node, response + length, sizeof(response) - 1 - length)) > 0) length += more;
    response[length] = 0;
    close(node);
    return strncmp(response, "HTTP/1.1 200", 12) ? NULL : response;
}

static long metric(const char *page, const char *line) {
    const char *found = page == NULL ? NULL : strstr(page, line);
    return found == NULL ? -1 : (long) atof(strchr(found, ' '));
}

/* Does what Pacemaker and a probe do. Rounds, failures, the longest round in ms; before that a line BUDGET. */
static int modest(int port) {
    long *words = message_of(20000), rounds = 0, failures = 0, most = 0, limit = 0, refusals = 0, used = 0;
    struct iovec message = {words, 20000};
    char group[32];
    double longest_s = 0;
    snprintf(group, sizeof(group), "modest-%d", getpid());
    if (!join(group)) return done(0, 1, 0);
    for (; is_running(); rounds++, usleep(200000)) {
        const double begin_s = now_s();
        cmap_handle_t cmap = 0;
        uint64_t iterator;
        if (cmap_initialize(&cmap) != CS_OK || cmap_set_uint8(cmap, "uidgid.gid.4711", rounds % 2) != CS_OK
            || cmap_iter_init(cmap, "nodelist", &iterator) != CS_OK) {
            failures += fprintf(stderr, "the modest client cannot use cmap\n") > 0;
        }
        cmap_finalize(cmap);
        if (cpg_mcast_joined(cpg, CPG_TYPE_AGREED, &message, 1) != CS_OK) {
            failures += fprintf(stderr, "the modest client cannot send\n") > 0;
        } else {
            words[0]++;
        }
        while (delivered < words[0] && !is_cut_off && now_s() < begin_s + 30) dispatch(CS_DISPATCH_ALL);
        if (get(port, "/ready") == NULL) failures += fprintf(stderr, "the modest client finds no /ready\n") > 0;
        if (now_s() - begin_s > longest_s) longest_s = now_s() - begin_s;
        const char *page = get(port, "/metrics");
        if (page != NULL) {
            used = metric(page, "\ntotemic_client_budget_used_bytes");
            most = used > most ? used : most;
            limit = metric(page, "\ntotemic_client_budget_limit_bytes");
            refusals = metric(page, "\ntotemic_client_budget_refusals_total");
        }
    }
    printf("@bench BUDGET %ld %ld %ld %ld\n", most, limit, refusals, used);
    return done(rounds, failures + wrong + is_cut_off + words[0] - delivered, longest_s * 1000);
}

int main(int count, char **words) {
    const char *mode = words[1];
    end_s = now_s() + atof(words[2]);
    signal(SIGPIPE, SIG_IGN);
    if (!strcmp(mode, "long")) {
        return long_message(words[3], atol(words[4]), atol(words[5]), atol(words[6]), atoi(words[7]));
    }
    if (!strcmp(mode, "flood")) return flood(words[3], atol(words[4]));
    if (!strcmp(mode, "deaf")) return deaf(words[3], atol(words[4]));
    if (!strcmp(mode, "keys") || !strcmp(mode, "trackers")) return fill_cmap(!strcmp(mode, "keys"));
    if (!strcmp(mode, "connections")) return connections();
    if (!strcmp(mode, "modest")) return modest(atoi(words[3]));
    return http(atoi(words[3]), mode);
}
