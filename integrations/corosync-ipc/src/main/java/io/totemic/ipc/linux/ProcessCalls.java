/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.ipc.linux;

import com.sun.jna.Native;

/**
 * The functions of the C library for other processes. Commands that need only these do not link all of {@link LibC}.
 */
final class ProcessCalls {
    static final int PR_SET_CHILD_SUBREAPER = 36;
    static final int WNOHANG = 1;
    static final int O_RDONLY = 0;
    static final long SIG_IGN = 1;
    static final short POSIX_SPAWN_SETSIGDEF = 0x04;
    static final short POSIX_SPAWN_SETSIGMASK = 0x08;
    static final short POSIX_SPAWN_SETSID = 0x80;

    static {
        Native.register(ProcessCalls.class, "c");
    }

    private ProcessCalls() {}

    static native int posix_spawnp(int[] process, long file, long actions, long attributes, long argv, long envp);

    static native int posix_spawn_file_actions_init(long actions);

    static native int posix_spawn_file_actions_addclose(long actions, int descriptor);

    static native int posix_spawn_file_actions_addopen(long actions, int descriptor, long path, int flags, int mode);

    static native int posix_spawn_file_actions_destroy(long actions);

    static native int posix_spawnattr_init(long attributes);

    static native int posix_spawnattr_setflags(long attributes, short flags);

    static native int posix_spawnattr_setsigdefault(long attributes, long[] signals);

    static native int posix_spawnattr_setsigmask(long attributes, long[] signals);

    static native int posix_spawnattr_destroy(long attributes);

    static native int prctl(int option, long second, long third, long fourth, long fifth);

    static native long signal(int number, long handler);

    static native int kill(int process, int signal);

    static native int waitpid(int process, int[] status, int options);

    static native String strerror(int errno);
}
