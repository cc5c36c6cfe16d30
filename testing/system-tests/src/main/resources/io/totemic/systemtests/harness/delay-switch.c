/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 *
 * A switch that delays each packet; unlike netem it needs no module of the kernel.
 *     delay-switch MICROSECONDS PORT...
 * The host whose IPv4 address ends with N is at the Nth port. Everything else is flooded. With two ports it is a
 * cable, which passes everything. Ends with its standard input.
 */
#define _GNU_SOURCE
#include <arpa/inet.h>
#include <linux/if_ether.h>
#include <linux/if_packet.h>
#include <linux/virtio_net.h>
#include <net/if.h>
#include <poll.h>
#include <sched.h>
#include <stdio.h>
#include <stdlib.h>
#include <time.h>

#define SECOND_NS 1000000000LL
#define SLOTS 8192
#define TICK_NS 50000
#define TYPE_OFFSET 12
#define LAST_ADDRESS_BYTE 33

struct packet {
    int64_t due_ns;
    ssize_t length;
    struct sockaddr_ll from;
    struct {
        struct virtio_net_hdr offload; /* says where a checksum is still missing */
        unsigned char frame[ETH_FRAME_LEN];
    } content;
};

static struct packet line[SLOTS];

static int64_t now_ns(void) {
    struct timespec now;
    clock_gettime(CLOCK_MONOTONIC, &now);
    return now.tv_sec * SECOND_NS + now.tv_nsec;
}

static void require(int holds, const char *what) {
    if (holds) return;
    perror(what);
    exit(1);
}

static int is_among(int interface, const int *ports, int count) {
    for (int port = 0; port < count; port++) {
        if (ports[port] == interface) return 1;
    }
    return 0;
}

static void forward(int wire, const struct packet *packet, const int *ports, int count) {
    const unsigned char *frame = packet->content.frame;
    int is_unicast = count > 2 && !(frame[0] & 1) &&
                     (frame[TYPE_OFFSET] << 8 | frame[TYPE_OFFSET + 1]) == ETH_P_IP;
    struct sockaddr_ll to = packet->from;
    for (int port = 0; port < count; port++) {
        if (ports[port] == packet->from.sll_ifindex || (is_unicast && frame[LAST_ADDRESS_BYTE] != port + 1)) continue;
        to.sll_ifindex = ports[port];
        sendto(wire, &packet->content, packet->length, 0, (struct sockaddr *)&to, sizeof to);
    }
}

int main(int argc, char **argv) {
    int count = argc - 2, ports[argc], on = 1, buffer_bytes = 32 << 20;
    int wire = socket(AF_PACKET, SOCK_RAW, htons(ETH_P_ALL));
    int64_t delay_ns = atol(argv[1]) * 1000;
    uint64_t first = 0, next = 0;
    struct pollfd watched[] = {{.fd = 0, .events = POLLIN}, {.fd = wire, .events = POLLIN}};

    for (int port = 0; port < count; port++) require(ports[port] = if_nametoindex(argv[port + 2]), argv[port + 2]);
    require(!setsockopt(wire, SOL_PACKET, PACKET_VNET_HDR, &on, sizeof on), "PACKET_VNET_HDR");
    require(!setsockopt(wire, SOL_SOCKET, SO_RCVBUFFORCE, &buffer_bytes, sizeof buffer_bytes), "SO_RCVBUFFORCE");
    /* A cable does not wait for a core. */
    require(!sched_setscheduler(0, SCHED_RR, &(struct sched_param){sched_get_priority_max(SCHED_RR)}), "SCHED_RR");
    puts("@bench READY");
    fflush(stdout);

    while (!watched[0].revents) {
        uint64_t before = next;
        while (next - first < SLOTS) {
            struct packet *packet = &line[next % SLOTS];
            packet->length = recvfrom(wire, &packet->content, sizeof packet->content, MSG_DONTWAIT | MSG_TRUNC,
                                      (struct sockaddr *)&packet->from, &(socklen_t){sizeof packet->from});
            if (packet->length < 0) break;
            /* The socket sees all interfaces of the namespace, also those of a bridge beside this switch. */
            if (!is_among(packet->from.sll_ifindex, ports, count)) continue;
            require(packet->length <= (ssize_t)sizeof packet->content, "a packet is longer than the MTU");
            packet->due_ns = now_ns() + delay_ns;
            if (packet->from.sll_pkttype != PACKET_OUTGOING) next++;
        }
        for (; first < next && line[first % SLOTS].due_ns <= now_ns(); first++) {
            forward(wire, &line[first % SLOTS], ports, count);
        }
        /* While packets keep coming it looks once a tick, so that it does not interrupt their sender for each. */
        int64_t wait_ns = next > before ? TICK_NS : line[first % SLOTS].due_ns - now_ns();
        struct timespec wait = {0, wait_ns > 0 ? wait_ns : 0};
        ppoll(watched, next > before ? 1 : 2, next > before || first < next ? &wait : NULL, NULL);
    }
    return 0;
}
