/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.aeron;

import java.lang.reflect.Field;
import org.agrona.ErrorHandler;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.AgentInvoker;
import org.agrona.concurrent.CompositeAgent;

/**
 * The agents of an invoked media driver, run together, or only the one that sends or the one that receives. A round of
 * all of them moves one datagram of each stream out and one in. It takes as much time again for everything else, with a
 * system call for each socket. If many datagrams wait in one direction, only that agent needs to run.
 *
 * <p>Aeron's invoker runs only all agents together, so the single ones are looked up in its composite agent. If a
 * version of Aeron has other parts, all agents run instead. Called only by the loop.
 */
final class DriverAgents {

    private static final String PARTS = "agents";
    private static final String SENDER = "sender";
    private static final String RECEIVER = "receiver";

    private final AgentInvoker all;
    private final ErrorHandler errors;
    private final Agent sender;
    private final Agent receiver;

    /**
     * The agents of the driver that {@code all} invokes. What a single agent throws is passed to {@code errors}, as it
     * is when all of them run.
     */
    DriverAgents(final AgentInvoker all, final ErrorHandler errors) {
        this.all = all;
        this.errors = errors;
        sender = part(SENDER);
        receiver = part(RECEIVER);
    }

    private Agent part(final String role) {
        try {
            final Field parts = CompositeAgent.class.getDeclaredField(PARTS);
            parts.setAccessible(true);
            for (final Agent part : (Agent[]) parts.get(all.agent())) {
                if (role.equals(part.roleName())) {
                    return part;
                }
            }
            return null;
        } catch (final ReflectiveOperationException | RuntimeException otherwiseMade) {
            return null;
        }
    }

    /** Whether the single agents were found. */
    boolean isApart() {
        return sender != null && receiver != null;
    }

    boolean isRunning() {
        return all.isRunning();
    }

    /** Runs a round of all agents; returns the work done. */
    int turn() {
        return all.invoke();
    }

    /** Runs a round of the sender: one datagram from each stream that may send. */
    int send() {
        return sender == null ? all.invoke() : turn(sender);
    }

    /** Runs a round of the receiver: one datagram. */
    int receive() {
        return receiver == null ? all.invoke() : turn(receiver);
    }

    private int turn(final Agent agent) {
        if (!all.isRunning()) {
            return 0;
        }
        try {
            return agent.doWork();
        } catch (final Exception failure) {
            errors.onError(failure);
            return 0;
        }
    }
}
