/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.quorum.core;

import java.util.Optional;

/**
 * The state of the quorum device of this node: whether it is registered, alive (it polls in time) and casting its
 * votes. Times in ns.
 *
 * <p>Not thread-safe; called only by the votequorum actor. Source: votequorum_qdevice_poll(3).
 */
final class QuorumDevice {

    private static final long NEVER = Long.MAX_VALUE;
    private static final long BRIEF_WAIT_NS = 500_000_000L;

    private DeviceSettings settings = new DeviceSettings(0, NEVER / 4, NEVER / 4);
    private String name;
    private int flags;
    private long deadlineNs = NEVER;
    private boolean isAwaited;
    private long briefWaitEndNs = NEVER;

    /** A device that is no longer configured has no votes. It may poll until its daemon is stopped. */
    void configure(final Optional<DeviceSettings> configured) {
        settings = configured.orElse(new DeviceSettings(0, settings.timeoutNs(), settings.syncTimeoutNs()));
    }

    /** Gives the device another name. Returns why this was rejected; empty if it was accepted. */
    Optional<DeviceRefusal> rename(final String oldName, final String newName) {
        final Optional<DeviceRefusal> wrong = wrongName(oldName);
        if (wrong.isEmpty()) {
            name = newName;
        }
        return wrong;
    }

    /**
     * Registers a device. Returns why it was rejected; empty if it was accepted. Registering the same name again has no
     * effect.
     */
    Optional<DeviceRefusal> register(final String newName) {
        if (isRegistered() && !newName.equals(name)) {
            return Optional.of(DeviceRefusal.ALREADY_REGISTERED);
        }
        name = newName;
        flags |= NodeFlags.DEVICE_REGISTERED;
        return Optional.empty();
    }

    /** Unregisters the device. Returns why this was rejected; empty if it was accepted. */
    Optional<DeviceRefusal> unregister(final String oldName) {
        final Optional<DeviceRefusal> wrong = wrongName(oldName);
        if (wrong.isEmpty()) {
            name = null;
            flags = 0;
            deadlineNs = NEVER;
            isAwaited = false;
        }
        return wrong;
    }

    /**
     * Records a poll of the device and whether it casts its votes. Returns why the poll was rejected; empty if it was
     * accepted.
     */
    Optional<DeviceRefusal> poll(final String polledName, final boolean isCast, final long nowNs) {
        final Optional<DeviceRefusal> wrong = wrongName(polledName);
        if (wrong.isEmpty()) {
            flags |= NodeFlags.DEVICE_ALIVE;
            set(NodeFlags.DEVICE_CAST_VOTE, isCast);
            deadlineNs = nowNs + settings.timeoutNs();
            isAwaited = false;
        }
        return wrong;
    }

    /**
     * Sets whether the node for which the device votes may remain quorate without a majority. Returns why this was
     * rejected; empty if it was accepted.
     */
    Optional<DeviceRefusal> masterWins(final String askingName, final boolean isAllowed) {
        final Optional<DeviceRefusal> wrong = wrongName(askingName);
        if (wrong.isEmpty()) {
            set(NodeFlags.DEVICE_MASTER_WINS, isAllowed);
        }
        return wrong;
    }

    /**
     * A configuration begins. If the device is alive, it must poll again, and the synchronisation waits for it.
     *
     * @param isNeeded false if the members have quorum without the device. They then wait only briefly, because the
     *     server of the device waits for every node that reaches it, including a sick one
     */
    void beginSync(final boolean isNeeded, final long nowNs) {
        isAwaited = settings.votes() > 0 && (flags & NodeFlags.DEVICE_ALIVE) != 0;
        // A vote is for one ring.
        set(NodeFlags.DEVICE_CAST_VOTE, false);
        if (isAwaited) {
            deadlineNs = nowNs + settings.syncTimeoutNs();
        }
        briefWaitEndNs = isAwaited && !isNeeded ? nowNs + BRIEF_WAIT_NS : NEVER;
    }

    /** Ends the wait for a device that is not needed, if that is due. Returns whether it was. */
    boolean endBriefWait(final long nowNs) {
        if (nowNs < briefWaitEndNs) {
            return false;
        }
        briefWaitEndNs = NEVER;
        isAwaited = false;
        return true;
    }

    /** Marks the device as dead if it has not polled in time. Returns whether its deadline expired. */
    boolean expire(final long nowNs) {
        if (nowNs < deadlineNs) {
            return false;
        }
        deadlineNs = NEVER;
        isAwaited = false;
        flags &= ~(NodeFlags.DEVICE_ALIVE | NodeFlags.DEVICE_CAST_VOTE);
        return true;
    }

    private Optional<DeviceRefusal> wrongName(final String given) {
        if (!isRegistered()) {
            return Optional.of(DeviceRefusal.NOT_REGISTERED);
        }
        return given.equals(name) ? Optional.empty() : Optional.of(DeviceRefusal.WRONG_NAME);
    }

    private void set(final int flag, final boolean isSet) {
        flags = isSet ? flags | flag : flags & ~flag;
    }

    boolean isRegistered() {
        return (flags & NodeFlags.DEVICE_REGISTERED) != 0;
    }

    boolean isAwaited() {
        return isAwaited;
    }

    int votes() {
        return settings.votes();
    }

    /** Empty unless it is registered. */
    String name() {
        return name == null ? "" : name;
    }

    int flags() {
        return flags;
    }

    long deadlineNs() {
        return isAwaited ? Math.min(deadlineNs, briefWaitEndNs) : deadlineNs;
    }
}
