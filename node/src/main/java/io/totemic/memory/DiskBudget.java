/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.memory;

import io.totemic.budget.Fill;
import io.totemic.memory.core.DiskLimits;
import io.totemic.memory.core.Ledger;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The part of the {@link StateBudget} that keeps durable states within their disks. Guarded by that budget. */
final class DiskBudget {
    /** However little data there is, a disk is nearly full when it has room for less than a quarter of this. */
    private static final long WARNING_BASE_BYTES = 64L << 20;

    private static final String REMEDY = "free space in the state directory, or remove entries, jobs or events";

    private final Ledger ledger;
    private final Map<String, Account> durable = new LinkedHashMap<>();
    private final Alarm alarm = new Alarm();
    private long durableBytes;
    private volatile boolean isShort;

    /** The limit of the own disk at the last look, whether or not this node stores a state. */
    private long measuredLimitBytes = DiskLimits.NONE;

    DiskBudget(final Ledger ledger) {
        this.ledger = ledger;
    }

    /** What the durable states on this node need. */
    long durableBytes() {
        return durableBytes;
    }

    /** Whether the own disk is nearly full. Safe from any thread. */
    boolean isShort() {
        return isShort;
    }

    /** The replica stores its state from now on, or does so no longer. */
    void onDurability(final Account account, final boolean isStored) {
        final Account before = isStored ? durable.put(account.group(), account) : durable.get(account.group());
        if (isStored) {
            durableBytes += bytesOf(account) - (before == null ? 0 : bytesOf(before));
        } else if (durable.remove(account.group(), account)) {
            durableBytes -= bytesOf(account);
        }
        ledger.disks().onOwn(durable.isEmpty() ? DiskLimits.NONE : measuredLimitBytes);
    }

    private static long bytesOf(final Account account) {
        return StateBudget.REPLICA_BYTES + account.footprint().heapBytes();
    }

    void onGrown(final Account account, final long moreBytes) {
        if (account.equals(durable.get(account.group()))) {
            durableBytes += moreBytes;
        }
    }

    /** The own disk has room for so much more data. Returns what to do outside the lock. */
    Runnable onLook(final long roomBytes) {
        measuredLimitBytes = Math.min(ledger.usedBytes() + roomBytes, DiskLimits.NONE - 1);
        ledger.disks().onOwn(durable.isEmpty() ? DiskLimits.NONE : measuredLimitBytes);
        final long bytes = WARNING_BASE_BYTES + ledger.usedBytes();
        if (!alarm.isDue(bytes, bytes + Math.max(0, roomBytes)) || (durable.isEmpty() && !isShort)) {
            return Alarm.SILENCE;
        }
        isShort = !isShort;
        final Runnable log = alarm.onFill(warningOf("this node", roomBytes), describe("this node", roomBytes));
        // Idle states too must rid their files of waste.
        final List<Account> woken = isShort ? List.copyOf(durable.values()) : List.of();
        return () -> {
            log.run();
            woken.forEach(Account::wake);
        };
    }

    /** By how much the durable states may grow; negative if they are too large already. */
    long roomBytes() {
        return ledger.disks().limitBytes() - ledger.usedBytes();
    }

    /** Whether the disks leave this state less room than the memory does. */
    boolean limits(final String group, final long roomInMemoryBytes) {
        return ledger.disks().limitBytes() != DiskLimits.NONE
                && durable.containsKey(group)
                && roomFor(group) < roomInMemoryBytes;
    }

    /** The size that this state may reach while the others stay as they are. */
    long roomFor(final String group) {
        return roomBytes() + ledger.bytesOfState(group) - StateBudget.REPLICA_BYTES;
    }

    /** Why a call was refused. */
    String refusal() {
        final List<String> nodes = limits().entrySet().stream()
                .filter(disk -> disk.getValue() <= ledger.disks().limitBytes())
                .map(Map.Entry::getKey)
                .toList();
        return "the " + (nodes.size() == 1 ? "disk of " : "disks of ") + String.join(" and ", nodes)
                + (nodes.size() == 1 ? " has" : " have") + " no room for this. To make room, " + REMEDY;
    }

    Runnable onRefusal(final String title, final String reason) {
        return alarm.onRefusal(title, reason);
    }

    /** One sentence for each member whose disk is nearly full. */
    List<String> warnings() {
        final long bytes = WARNING_BASE_BYTES + ledger.usedBytes();
        return limits().entrySet().stream()
                .filter(disk -> Fill.isNearlyFull(bytes, WARNING_BASE_BYTES + disk.getValue()))
                .map(disk -> warningOf(disk.getKey(), disk.getValue() - ledger.usedBytes()))
                .toList();
    }

    private Map<String, Long> limits() {
        final Map<String, Long> limits = new LinkedHashMap<>();
        if (ledger.disks().own() != DiskLimits.NONE) {
            limits.put(
                    ledger.self().map(self -> "node " + self).orElse("this node"),
                    ledger.disks().own());
        }
        ledger.disks().ofMembers().forEach((node, bytes) -> limits.put("node " + node, bytes));
        return limits;
    }

    private static String describe(final String node, final long roomBytes) {
        return "the disk of " + node
                + (roomBytes > 0 ? " has room for " + Fill.of(roomBytes) + " more data" : " has no room for more data");
    }

    private static String warningOf(final String node, final long roomBytes) {
        return describe(node, roomBytes)
                + ". Once too few disks have room, durable states refuse to grow. To make room, " + REMEDY;
    }
}
