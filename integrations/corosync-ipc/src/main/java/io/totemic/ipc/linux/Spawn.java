/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.ipc.linux;

import com.sun.jna.Memory;
import com.sun.jna.Native;
import com.sun.jna.Pointer;
import java.io.File;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Starts a process in a group and session of its own, with exactly the state that it is given. {@code ProcessBuilder}
 * would close all descriptors above 2, pass on the signal mask of the JVM, and change bytes that are not text.
 */
public final class Spawn {
    /** More than the opaque structures of any C library need. */
    private static final int STRUCTURE_BYTES = 1024;

    private static final int WORDS_OF_SIGNAL_SET = 16;

    /** Other threads may open so many files between the look at the open ones and the start. */
    private static final int DESCRIPTORS_TO_SPARE = 256;

    /** Scripts use the numbers below. */
    private static final int FIRST_OWN_DESCRIPTOR = 10;

    /** ILL, BUS, FPE, SEGV, CHLD, and the real-time signal of HotSpot. The JVM cannot do without them. */
    private static final Set<Integer> NEVER_IGNORED = Set.of(4, 7, 8, 11, 17, 50);

    private static final int SIGNAL_BITS = 0x7F;
    private static final int STATUS_BITS = 0xFF;
    private static final int AFTER_SIGNAL = 128;

    /**
     * What a process inherits. In the two sets of signals, the lowest bit stands for signal 1.
     *
     * @param environment entries such as {@code HOME=/root}
     * @param descriptors those of this process that stay open
     */
    public record Inheritance(List<byte[]> environment, Set<Integer> descriptors, long blocked, long ignored) {
        public boolean ignores(final int signal) {
            return (ignored >>> (signal - 1) & 1) != 0;
        }
    }

    /** JNA frees memory that nothing refers to. */
    private final List<Memory> allocated = new ArrayList<>();

    private final Inheritance inheritance;

    private Spawn(final Inheritance inheritance) {
        this.inheritance = inheritance;
    }

    /**
     * Returns the id of the new process. Without descriptor 0 in the inheritance, its input is empty.
     *
     * @param command the program, which is looked for on the PATH, and its arguments
     * @param gate a file that the process opens before the program begins, and keeps open. If it is gone, the start
     *     fails
     */
    public static int start(final List<byte[]> command, final Inheritance inheritance, final Optional<Path> gate)
            throws IOException {
        final Spawn spawn = new Spawn(inheritance);
        final long actions = spawn.allocate(STRUCTURE_BYTES);
        final long attributes = spawn.allocate(STRUCTURE_BYTES);
        check(ProcessCalls.posix_spawn_file_actions_init(actions));
        check(ProcessCalls.posix_spawnattr_init(attributes));
        try {
            spawn.planDescriptors(actions, gate);
            spawn.planSignals(attributes);
            final int[] process = new int[1];
            check(ProcessCalls.posix_spawnp(
                    process,
                    spawn.stringOf(command.get(0)),
                    actions,
                    attributes,
                    spawn.listOf(command),
                    spawn.listOf(inheritance.environment)));
            return process[0];
        } finally {
            ProcessCalls.posix_spawnattr_destroy(attributes);
            ProcessCalls.posix_spawn_file_actions_destroy(actions);
            spawn.allocated.forEach(Memory::close);
        }
    }

    private void planDescriptors(final long actions, final Optional<Path> gate) throws IOException {
        final int highest = Stream.of(Objects.requireNonNull(new File("/proc/self/fd").list(), "/proc is not mounted"))
                .mapToInt(Integer::parseInt)
                .max()
                .orElseThrow();
        for (int each = 0; each <= highest + DESCRIPTORS_TO_SPARE; each++) {
            if (!inheritance.descriptors.contains(each)) {
                // This fails only for a number beyond the limit of open files, which nobody can have opened.
                ProcessCalls.posix_spawn_file_actions_addclose(actions, each);
            }
        }
        if (!inheritance.descriptors.contains(0)) {
            planToOpen(actions, 0, "/dev/null");
        }
        if (gate.isPresent()) {
            int free = FIRST_OWN_DESCRIPTOR;
            while (inheritance.descriptors.contains(free)) {
                free++;
            }
            planToOpen(actions, free, gate.get().toString());
        }
    }

    private void planToOpen(final long actions, final int descriptor, final String path) throws IOException {
        final long name = stringOf(path.getBytes(charsetOfSystem()));
        check(ProcessCalls.posix_spawn_file_actions_addopen(actions, descriptor, name, ProcessCalls.O_RDONLY, 0));
    }

    /** The encoding of arguments and of the names of files. */
    public static Charset charsetOfSystem() {
        return Charset.forName(System.getProperty("sun.jnu.encoding"));
    }

    private void planSignals(final long attributes) throws IOException {
        // A new process can ignore a signal only because its parent does.
        for (int signal = 1; signal <= Long.SIZE; signal++) {
            if (inheritance.ignores(signal) && !NEVER_IGNORED.contains(signal)) {
                ProcessCalls.signal(signal, ProcessCalls.SIG_IGN);
            }
        }
        check(ProcessCalls.posix_spawnattr_setsigdefault(attributes, setOf(~inheritance.ignored)));
        check(ProcessCalls.posix_spawnattr_setsigmask(attributes, setOf(inheritance.blocked)));
        check(ProcessCalls.posix_spawnattr_setflags(attributes, (short) (ProcessCalls.POSIX_SPAWN_SETSIGDEF
                | ProcessCalls.POSIX_SPAWN_SETSIGMASK
                | ProcessCalls.POSIX_SPAWN_SETSID)));
    }

    private static long[] setOf(final long signals) {
        return Arrays.copyOf(new long[] {signals}, WORDS_OF_SIGNAL_SET);
    }

    private long allocate(final long bytes) {
        final Memory memory = new Memory(bytes);
        memory.clear();
        allocated.add(memory);
        return Pointer.nativeValue(memory);
    }

    private long stringOf(final byte[] bytes) {
        final long address = allocate(bytes.length + 1L);
        new Pointer(address).write(0, bytes, 0, bytes.length);
        return address;
    }

    private long listOf(final List<byte[]> strings) {
        final long address = allocate((strings.size() + 1L) * Native.POINTER_SIZE);
        for (int index = 0; index < strings.size(); index++) {
            new Pointer(address)
                    .setPointer((long) index * Native.POINTER_SIZE, new Pointer(stringOf(strings.get(index))));
        }
        return address;
    }

    private static void check(final int error) throws IOException {
        if (error != 0) {
            throw new IOException("the process cannot be started: " + ProcessCalls.strerror(error));
        }
    }

    /** Waits for the end of a process that {@link #start} has returned. A signal gives 128 plus its number. */
    public static int awaitStatus(final int process) {
        final int[] status = new int[1];
        while (ProcessCalls.waitpid(process, status, 0) != process) {
            if (Native.getLastError() != LibC.EINTR) {
                throw new IllegalStateException("process " + process + " has ended without a status");
            }
        }
        final int signal = status[0] & SIGNAL_BITS;
        return signal == 0 ? (status[0] >> Byte.SIZE) & STATUS_BITS : AFTER_SIGNAL + signal;
    }

    /** Does nothing if the group has no process left. */
    public static void signalGroup(final int group, final int signal) {
        ProcessCalls.kill(-group, signal);
    }
}
