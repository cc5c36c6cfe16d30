/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.examination;

import io.totemic.daemon.examination.HostMemory.Origin;
import io.totemic.daemon.process.ExitStatus;
import io.totemic.daemon.process.StartFailure;
import io.totemic.ipc.linux.ThisProcess;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * Fits the heap, the network buffers and the JVM's own memory into the limit. The default heap is made smaller for
 * that; one that the operator has given is not. Source: {@code docs/decisions/0200-the-daemon-fits-its-host.md}.
 */
public final class MemoryExamination {
    /** Classes, compiled code, compilers, stacks and sockets, and the part of the code's files that is in use. */
    private static final long JVM_MIB = 192;

    /** A service locks all its code, and shares memory with each C program. */
    private static final long SERVICE_MIB = 128;

    /** With less, pending calls and the node itself would leave no room for the budgets. */
    private static final long LEAST_HEAP_MIB = 128;

    /** Without a limit, the kernel and the least of a system share the memory with the daemon. */
    private static final long SYSTEM_MIB = 64;

    /** Buffers count in such steps, so that small clusters all have the same heap under one limit. */
    private static final long STEP_MIB = 64;

    private static final String TOPIC = "memory";

    private final HostMemory memory;
    private final long jvmMib;
    private final long buffersMib;
    private final long heapMib;

    MemoryExamination(final HostMemory memory, final long neededBuffersMib, final boolean isService) {
        this.memory = memory;
        jvmMib = JVM_MIB + (isService ? SERVICE_MIB : 0);
        buffersMib = Math.ceilDiv(neededBuffersMib, STEP_MIB) * STEP_MIB;
        heapMib = memory.heapOrigin() == Origin.DEFAULT
                ? Math.max(LEAST_HEAP_MIB, Math.min(memory.heapMib(), roomMib()))
                : memory.heapMib();
    }

    /** The largest heap that fits. The JVM would round an odd one up. */
    private long roomMib() {
        return (memory.limitMib() - besideHeapMib()) / 2 * 2;
    }

    private long besideHeapMib() {
        return jvmMib + buffersMib + (memory.isOfHost() ? SYSTEM_MIB : 0);
    }

    long heapMib() {
        return heapMib;
    }

    void examine(final Findings findings) {
        final long neededMib = heapMib + besideHeapMib();
        final String needs = "the node needs " + neededMib + " MiB: " + heapMib + " for its heap, " + jvmMib
                + " for the JVM" + (jvmMib > JVM_MIB ? " of a service" : "")
                + (memory.isOfHost() ? ", " + SYSTEM_MIB + " for the system" : "") + " and "
                + buffersMib + " for network buffers";
        final String has = (memory.isOfHost() ? "This host has " : "The memory limit of this control group is ")
                + memory.limitMib() + " MiB, ";
        if (heapMib < LEAST_HEAP_MIB) {
            refuse(
                    findings,
                    "The options of the JVM give it a heap of " + heapMib + " MiB, but the node needs " + LEAST_HEAP_MIB
                            + " MiB or more. Raise it, or remove the option");
        } else if (neededMib > memory.limitMib()) {
            refuse(
                    findings,
                    has + "but " + needs + ". Give it that much"
                            + (roomMib() < LEAST_HEAP_MIB ? "" : ", or a heap of at most -Xmx" + roomMib() + "m"));
        } else if (memory.availableMib().orElse(neededMib) < heapMib + jvmMib) {
            findings.warning(
                    TOPIC,
                    "only " + memory.availableMib().orElseThrow() + " MiB of memory are available, and " + needs,
                    "free some, unless a node that runs now has it");
        } else if (heapMib < memory.heapMib() || memory.heapOrigin() == Origin.FITTED) {
            findings.note(TOPIC, has + "so the heap is smaller than its default, and " + needs);
        } else {
            findings.fine(TOPIC, has + "and " + needs);
        }
    }

    private static void refuse(final Findings findings, final String sentence) {
        findings.refusal(
                TOPIC,
                new StartFailure(ExitStatus.CONFIGURATION, sentence),
                "change the limit, or the heap in TOTEMIC_JAVA_OPTS");
    }

    /**
     * Returns if this JVM has the heap that fits. Otherwise replaces it by one that has, because no JVM can lower its
     * own maximum.
     *
     * @throws StartFailure if the system does not allow that
     */
    public void fitHeap() throws StartFailure {
        if (heapMib >= memory.heapMib()) {
            return;
        }
        final String flag = "-Xmx" + heapMib + "m";
        final String origin = "-D" + HostMemory.ORIGIN_PROPERTY + "=";
        try {
            final List<String> arguments = new ArrayList<>(ThisProcess.arguments());
            arguments.replaceAll(word -> word.equals(origin + Origin.DEFAULT) ? origin + Origin.FITTED : word);
            arguments.add(1, flag);
            ThisProcess.replaceBy(arguments);
        } catch (final IOException | LinkageError refused) {
            throw new StartFailure(
                    ExitStatus.CONFIGURATION,
                    "The heap is too large for " + memory.limitMib() + " MiB of memory, and the node cannot start"
                            + " itself with a smaller one (" + refused.getMessage() + "). Set TOTEMIC_JAVA_OPTS="
                            + flag);
        }
    }
}
