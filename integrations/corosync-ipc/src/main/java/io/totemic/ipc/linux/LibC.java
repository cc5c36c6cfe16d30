/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.ipc.linux;

import com.sun.jna.Native;
import com.sun.jna.Pointer;

/** The functions of the C library that are used, under their own names. Pointers are of type long. */
final class LibC {

    static final int EINTR = 4;
    static final int EAGAIN = 11;
    static final int ENOMEM = 12;
    static final int ENFILE = 23;
    static final int EMFILE = 24;
    static final int EADDRINUSE = 98;

    static final int AF_UNIX = 1;
    static final int SOCK_STREAM = 1;
    static final int SOCK_DGRAM = 2;
    static final int SOCK_NONBLOCK = 0x800;
    static final int SOCK_CLOEXEC = 0x80000;
    static final int SOL_SOCKET = 1;
    static final int SO_PEERCRED = 17;
    static final int O_WRONLY = 1;
    static final int O_NONBLOCK = 0x800;
    static final int O_RDWR = 2;
    static final int O_CLOEXEC = 0x80000;
    static final int O_CREAT = 0x40;
    static final int O_EXCL = 0x80;
    static final int O_NOFOLLOW = System.getProperty("os.arch").equals("aarch64") ? 0x8000 : 0x20000;
    static final int PROT_READ_AND_WRITE = 3;
    static final int MAP_SHARED = 1;
    static final int MSG_DONTWAIT = 0x40;
    static final int MSG_NOSIGNAL = 0x4000;
    static final int SIGINT = 2;
    static final long SIG_DFL = 0;
    static final int MCL_CURRENT_AND_FUTURE = 3;
    static final int MCL_ONFAULT = 4;

    static {
        Native.register(LibC.class, "c");
    }

    private LibC() {}

    static native int socket(int domain, int type, int protocol);

    static native int bind(int descriptor, long address, int length);

    static native int connect(int descriptor, long address, int length);

    static native int listen(int descriptor, int backlog);

    static native int accept4(int descriptor, long address, long length, int flags);

    static native int getsockopt(int descriptor, int level, int option, long value, long length);

    static native long recv(int descriptor, long buffer, long length, int flags);

    static native long send(int descriptor, long buffer, long length, int flags);

    static native int close(int descriptor);

    static native int execv(String program, Pointer arguments);

    static native int eventfd(int value, int flags);

    static native long read(int descriptor, long buffer, long length);

    static native long write(int descriptor, long buffer, long length);

    static native int poll(long descriptors, long count, int timeoutMs);

    static native long syscall(long number, long first, long second, long third, long fourth, long fifth, long sixth);

    static native int open(String path, int flags, int mode);

    static native int posix_fallocate(int descriptor, long from, long length);

    static native int fchown(int descriptor, int uid, int gid);

    static native long pread(int descriptor, long buffer, long length, long from);

    static native long pwrite(int descriptor, long buffer, long length, long from);

    static native long mmap(long address, long length, int protection, int flags, int descriptor, long from);

    static native int munmap(long address, long length);

    static native int mlockall(int flags);

    static native String gnu_get_libc_version();

    static native int geteuid();

    static native int sched_getaffinity(int thread, long bytes, long[] cores);

    static native int sched_setaffinity(int thread, long bytes, long[] cores);

    static native int ioctl(int descriptor, long request, long argument);

    static native int reboot(int command);

    static native String strerror(int errno);

    static native long signal(int number, long handler);

    static native long getpwnam(String name);

    static native long getgrnam(String name);

    /** The error number of the last call by this thread. */
    static int errno() {
        return Native.getLastError();
    }
}
