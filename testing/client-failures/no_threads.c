/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
/* Preloaded into a driver. Refuses threads, as a limit on processes does, while the file $NO_THREADS exists. Such a
 * limit does not hold for root. Each refusal adds a byte to that file. */
#define _GNU_SOURCE
#include <dlfcn.h>
#include <errno.h>
#include <fcntl.h>
#include <pthread.h>
#include <stdlib.h>
#include <unistd.h>

int pthread_create(pthread_t *thread, const pthread_attr_t *attributes, void *(*work)(void *), void *argument) {
    const char *name = getenv("NO_THREADS");
    int file = name ? open(name, O_WRONLY | O_APPEND | O_CLOEXEC) : -1;
    if (file < 0) {
        __typeof__(pthread_create) *real = dlsym(RTLD_NEXT, "pthread_create");
        return real(thread, attributes, work, argument);
    }
    write(file, "x", 1);
    close(file);
    return EAGAIN;
}
