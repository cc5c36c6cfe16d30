/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 *
 * A client that stays connected to the node on this host, as Pacemaker does. It reports the size of its group with
 * MEMBERS, each node that leaves it with LEFT, and each message with HEARD and the sender. It obeys these lines:
 *
 *     send BYTES   sends a message to the group
 *     ask          writes and reads a key, and asks for the quorum; answers ASKED and the number of failed calls
 *     reload       has all nodes read their files again; answers RELOADED and the result
 */
#include <corosync/cpg.h>
#include <poll.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

/* Declared here, so that libcpg-dev is the only package with headers that is needed. */
int cmap_initialize(uint64_t *handle);
int cmap_set_uint32(uint64_t handle, const char *key, uint32_t value);
int cmap_get_uint32(uint64_t handle, const char *key, uint32_t *value);
int quorum_initialize(uint64_t *handle, void *callbacks, uint32_t *type);
int quorum_getquorate(uint64_t handle, int *is_quorate);
int corosync_cfg_initialize(uint64_t *handle, void *callbacks);
int corosync_cfg_reload_config(uint64_t handle);

/* The scenario has the deadlines, and ends this program. */
#define PATIENTLY(call) ({ int result_; while ((result_ = (call)) == CS_ERR_TRY_AGAIN) usleep(20000); result_; })

static void on_message(cpg_handle_t handle, const struct cpg_name *group, uint32_t node, uint32_t pid, void *bytes,
                       size_t length) {
    printf("@bench HEARD %u %zu\n", node, length);
}

static void on_members(cpg_handle_t handle, const struct cpg_name *group, const struct cpg_address *members,
                       size_t member_count, const struct cpg_address *left, size_t left_count,
                       const struct cpg_address *joined, size_t joined_count) {
    for (size_t i = 0; i < left_count; i++) {
        printf("@bench LEFT %u\n", left[i].nodeid);
    }
    printf("@bench MEMBERS %zu\n", member_count);
}

int main(void) {
    cpg_callbacks_t callbacks = {.cpg_deliver_fn = on_message, .cpg_confchg_fn = on_members};
    struct cpg_name group = {.length = 7, .value = "witness"};
    struct pollfd inputs[] = {{.fd = STDIN_FILENO, .events = POLLIN}, {.events = POLLIN}};
    uint64_t cpg, cmap, quorum, cfg;
    uint32_t value;
    char line[64];
    int is_quorate;

    setvbuf(stdin, NULL, _IONBF, 0);
    setvbuf(stdout, NULL, _IOLBF, 0);
    while (cpg_initialize(&cpg, &callbacks) != CS_OK) {
        usleep(100000);
    }
    if (PATIENTLY(cmap_initialize(&cmap)) != CS_OK || PATIENTLY(quorum_initialize(&quorum, NULL, &value)) != CS_OK
        || PATIENTLY(corosync_cfg_initialize(&cfg, NULL)) != CS_OK || PATIENTLY(cpg_join(cpg, &group)) != CS_OK) {
        return 1;
    }
    cpg_fd_get(cpg, &inputs[1].fd);
    while (poll(inputs, 2, -1) > 0) {
        if (inputs[1].revents && PATIENTLY(cpg_dispatch(cpg, CS_DISPATCH_ALL)) != CS_OK) {
            return 1;
        }
        if (!inputs[0].revents) {
            continue;
        }
        if (!fgets(line, sizeof line, stdin)) {
            return 0;
        }
        if (strncmp(line, "send ", 5) == 0) {
            struct iovec message = {.iov_len = atoi(line + 5)};
            message.iov_base = calloc(1, message.iov_len);
            PATIENTLY(cpg_mcast_joined(cpg, CPG_TYPE_AGREED, &message, 1));
            free(message.iov_base);
        } else if (strcmp(line, "ask\n") == 0) {
            int failures = PATIENTLY(cmap_set_uint32(cmap, "witness.value", 7)) != CS_OK;
            failures += PATIENTLY(cmap_get_uint32(cmap, "witness.value", &value)) != CS_OK || value != 7;
            failures += PATIENTLY(quorum_getquorate(quorum, &is_quorate)) != CS_OK || !is_quorate;
            printf("@bench ASKED %d\n", failures);
        } else if (strcmp(line, "reload\n") == 0) {
            printf("@bench RELOADED %d\n", PATIENTLY(corosync_cfg_reload_config(cfg)));
        }
    }
    return 1;
}
