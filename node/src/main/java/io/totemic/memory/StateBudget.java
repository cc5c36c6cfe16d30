/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.memory;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import io.totemic.annotation.InternalApi;
import io.totemic.budget.BudgetUse;
import io.totemic.budget.Fill;
import io.totemic.lock.Candidate;
import io.totemic.log.NodeLoggers;
import io.totemic.memory.core.Announcement;
import io.totemic.memory.core.Ledger;
import io.totemic.memory.core.Padding;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.protocol.Shown;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.slf4j.Logger;

/**
 * The memory of one node for all replicated state. Replicas report their sizes through an {@link Account}, and the
 * clients of a state ask here how much it may grow.
 *
 * <p>Safe from any thread; the ring loop takes its lock, so nothing that may wait runs under that. Source:
 * {@code docs/decisions/0098-one-budget-for-replicated-state.md}.
 */
@InternalApi
public final class StateBudget {

    /** The group in which nodes tell each other their figures. */
    public static final String GROUP = "totemic.budget";

    /** The budget of a simulated node, unless one is configured: all nodes of a simulation share one heap. */
    public static final long UNLIMITED = Announcement.BYTES_MAX;

    /** About what a replica and its clients need while the state is empty. */
    static final long REPLICA_BYTES = 64 * 1024;

    /** The same for an election, whose replica never holds more than one lock. */
    private static final long ELECTION_BYTES = 16 * 1024;

    private static final Logger REPLICA = NodeLoggers.get("totemic.REPLICA");
    private static final int NAMED_STATES = 3;
    private static final long MEBIBYTE = 1024 * 1024;
    private static final long BYTES_MIN = MEBIBYTE;
    /** Full disks with little data must not slow down the states in memory. */
    private static final long DISK_WINDOW_BASE_BYTES = 8 * MEBIBYTE;

    private static final long WINDOW_MIN_BYTES = 128 * 1024;

    /** The refusals of one state. */
    private static final class Refusals {
        private long count;
        private Alarm alarm = new Alarm();
    }

    private final UnaryOperator<String> titles;
    private final StoredSizes storedSizes;
    private final AtomicBoolean isReadingBegun = new AtomicBoolean();
    private final CompletableFuture<Void> storedSizesRead = new CompletableFuture<>();
    private final Ledger ledger = new Ledger(UNLIMITED);
    private final DiskBudget disk = new DiskBudget(ledger);
    private final Set<Account> accounts = new LinkedHashSet<>();
    private final Map<String, Refusals> refusalsByGroup = new HashMap<>();
    private final SizeNotes notes;
    private final Shares tails = new Shares(Weight.LOG_TAIL, 0);
    private final Credits<SendCredit> credits = new Credits<>();
    private final CallPool calls =
            new CallPool(() -> HeapShares.calls(this.limitBytes), padding -> padding.bytes(regionBytes()));
    private final Alarm alarm = new Alarm();
    private volatile Runnable onNews = () -> {};
    private volatile long sendWindowBytes = UNLIMITED;
    private volatile long ownFreeBytes = UNLIMITED;
    private volatile long limitBytes = UNLIMITED;

    /** 0 if the node has no heap of its own. */
    private volatile long heapBytes;

    private volatile boolean isKeeper;
    private Reserves reserves = new Reserves(UNLIMITED, List.of());
    private long emptyBytes;
    private long requestBytes;
    private long refusals;

    /** {@code titles} says how a user knows the state of a group, such as "map stock". */
    public StateBudget(final UnaryOperator<String> titles, final StoredSizes storedSizes) {
        this.storedSizes = storedSizes;
        notes = new SizeNotes(storedSizes, ledger);
        this.titles = titles;
    }

    /** What the state of this group needs without any content. */
    public static long emptyBytesOf(final String group) {
        return group.startsWith(Candidate.ELECTIONS.prefix()) ? ELECTION_BYTES : REPLICA_BYTES;
    }

    String titleOf(final String group) {
        return "the " + titles.apply(group);
    }

    /**
     * Takes the budget from the settings.
     *
     * @param heapBytes the heap of the node; 0 if it has none of its own
     * @throws ConfigException if the setting is neither {@code auto} nor a size of at least 1 MiB
     */
    public void configure(final Config settings, final long heapBytes) {
        this.heapBytes = heapBytes;
        if (settings.getString(Fill.SETTING).equals("auto")) {
            limitByHeap(heapBytes);
            return;
        }
        final long bytes = settings.getBytes(Fill.SETTING);
        if (bytes < BYTES_MIN) {
            throw new ConfigException.BadValue(
                    Fill.SETTING, "it is " + bytes + " bytes, and must be auto or at least 1 MiB, such as 200 MiB");
        }
        if (heapBytes > 0 && bytes > heapBytes / 2) {
            REPLICA.warn(
                    "{} is {}, more than half of the heap of {}. The node may run out of memory before it refuses a"
                            + " write: lower the budget, or raise -Xmx",
                    Fill.SETTING,
                    Fill.of(bytes),
                    Fill.of(heapBytes));
        }
        limitTo(bytes);
    }

    /** Sets the default budget of a node with this heap, or with 0 for none of its own. */
    public void limitByHeap(final long heapBytes) {
        this.heapBytes = heapBytes;
        limitTo(heapBytes == 0 ? UNLIMITED : HeapShares.of(heapBytes).state());
    }

    /** Sets the budget of this node. */
    public void limitTo(final long bytes) {
        change(changed -> changed.onOwnBudget(Math.min(UNLIMITED, bytes)));
        readStoredSizes();
        onNews.run();
    }

    /** Only a node that has a budget and a state needs them. */
    private void readStoredSizes() {
        if (needsExchange() && !isReadingBegun.getAndSet(true)) {
            storedSizes.read().thenAccept(sizes -> {
                change(changed -> sizes.forEach(changed::onStored));
                storedSizesRead.complete(null);
            });
        }
    }

    /** Completes when the durable states count that have not been opened yet. */
    public CompletableFuture<Void> whenStoredStatesCount() {
        return isReadingBegun.get() ? storedSizesRead : CompletableFuture.completedFuture(null);
    }

    /** See {@link Ledger#bytesOf}. */
    public long bytesOf(final Padding padding) {
        if (padding.equals(Padding.NONE)) {
            return 0;
        }
        synchronized (this) {
            return ledger.bytesOf(padding);
        }
    }

    private long regionBytes() {
        return heapBytes > 0 ? HeapRegions.BYTES : 0;
    }

    /** The use of the budget now. */
    public synchronized BudgetUse use() {
        final List<String> largest =
                ledger.largest(NAMED_STATES, Math.max(2 * REPLICA_BYTES, ledger.usedBytes() / 100)).stream()
                        .map(group ->
                                Shown.text(titles.apply(group)) + " (" + Fill.of(ledger.bytesOfState(group)) + ")")
                        .collect(Collectors.toCollection(ArrayList::new));
        if (emptyBytes > ledger.limitBytes() / 4) {
            largest.add(accounts.size() + " open states, without their content (" + Fill.of(emptyBytes) + ")");
        }
        return new BudgetUse(
                ledger.usedBytes(), ledger.limitBytes(), ledger.smallestNode(), tails.totalBytes(), refusals, largest);
    }

    /** The use of each state on this node, sorted by group. */
    public synchronized List<StateUse> states() {
        final Map<String, StateUse> all = new TreeMap<>();
        for (final Account account : accounts) {
            final Refusals refused = refusalsByGroup.get(account.group());
            all.putIfAbsent(account.group(), account.use(refused == null ? 0 : refused.count));
        }
        return List.copyOf(all.values());
    }

    // For the clients of a state.

    /** The memory that this state may need while the others stay as they are. A durable one must fit the disks too. */
    public synchronized long roomFor(final String group) {
        final long inMemory = roomInMemoryFor(group);
        return disk.limits(group, inMemory) ? disk.roomFor(group) : inMemory;
    }

    private long roomInMemoryFor(final String group) {
        return Math.max(ledger.roomFor(group) - REPLICA_BYTES, reserves.roomFor(group));
    }

    /** Whether lock tables may grow. They always get their reserve, so that full maps do not stop elections. */
    public synchronized boolean hasRoomForLocks(final long bytes) {
        return ledger.usedBytes() + bytes <= ledger.limitBytes() || reserves.hasRoomForLocks(bytes);
    }

    /** The same, if each node has as many requests for locks under way as this one. */
    public synchronized boolean hasRoomBesideRequests(final long bytes) {
        return hasRoomForLocks((requestBytes + bytes) * ledger.writers());
    }

    /** Requests for locks of this size were sent; negative if they were answered. */
    public synchronized void onRequests(final long bytes) {
        requestBytes += bytes;
    }

    /** Counts a call that was refused at the limit of its state, for this reason. */
    public void onStateFull(final String group, final String reason) {
        final Runnable log;
        synchronized (this) {
            log = count(group).alarm.onRefusal(titleOf(group), reason);
        }
        log.run();
    }

    /** Counts a call that was refused for the budget, and returns what its caller is told. */
    public String onBudgetFull(final String group) {
        final String reason;
        final Runnable log;
        synchronized (this) {
            final boolean isForDisks = disk.limits(group, roomInMemoryFor(group));
            reason = isForDisks ? disk.refusal() : use().refusal();
            count(group);
            refusals += isForDisks ? 0 : 1;
            log = isForDisks ? disk.onRefusal(titleOf(group), reason) : alarm.onRefusal(titleOf(group), reason);
        }
        log.run();
        return reason;
    }

    private Refusals count(final String group) {
        final Refusals refused = refusalsByGroup.computeIfAbsent(group, absent -> new Refusals());
        refused.count++;
        return refused;
    }

    /**
     * Why there is no room for a new state; empty if there is. Data and lock tables each have a reserve, so that
     * neither keeps the other from being opened. The content of maps never stops a lock table: after a restart of a
     * full cluster, all elections and roles are new.
     *
     * @param alikeBytes what the open states of its sort need without their content
     * @param allBytes the same for all open states, also those whose replicas have not started yet
     */
    public synchronized Optional<String> refusalToOpen(
            final String group, final boolean holdsData, final long alikeBytes, final long allBytes) {
        final long bytes = emptyBytesOf(group);
        final long usedBytes = ledger.usedBytes() + Math.max(0, allBytes - emptyBytes);
        return (holdsData ? usedBytes : allBytes) + bytes <= limitBytes || alikeBytes + bytes <= reserves.bytes()
                ? Optional.empty()
                : Optional.of("the budget for replicated state has no room for " + Shown.text(titleOf(group))
                        + ", which is new and needs " + Fill.of(bytes) + ". All states together use "
                        + Fill.of(usedBytes, limitBytes)
                        + ledger.smallestNode()
                                .map(node -> ", the budget of node " + node)
                                .orElse("")
                        + ", and " + Fill.of(allBytes) + " of that just by being open. To make room, remove data, or"
                        + " whole states with totemic data destroy, or give the nodes a larger heap or "
                        + Fill.SETTING);
    }

    /** The smallest budget of all nodes. */
    public long limitBytes() {
        return limitBytes;
    }

    /** Warns if the application has given a state a limit that the budget does not let it reach. */
    public void checkLimit(final String group, final long ofStateBytes) {
        if (ofStateBytes > limitBytes) {
            REPLICA.warn(
                    "The limit of {} is {}, but all states together may use only {}:"
                            + " give the nodes a larger heap or {}",
                    titleOf(group),
                    Fill.of(ofStateBytes),
                    Fill.of(limitBytes),
                    Fill.SETTING);
        }
    }

    /** The credit of the clients of one state. {@code onTurn} runs on any thread, and must only pass that on. */
    public SendCredit newCredit(final Runnable onTurn) {
        return new SendCredit(this, credits, onTurn);
    }

    /** The memory for the pending calls of all states. */
    public CallPool calls() {
        return calls;
    }

    long sendWindowBytes() {
        return sendWindowBytes;
    }

    /** This node's part of what the states leave of the budget. */
    long ownFreeBytes() {
        return ownFreeBytes;
    }

    // For the disks.

    /** The disk of this node has room for so much more data; negative if it has too much. */
    public void onDisk(final long roomBytes) {
        final AtomicReference<Runnable> afterwards = new AtomicReference<>();
        change(_ -> afterwards.set(disk.onLook(roomBytes)));
        afterwards.get().run();
    }

    /** What the durable states on this node need. */
    public synchronized long durableBytes() {
        return disk.durableBytes();
    }

    /** One sentence for each member whose disk is nearly full. */
    public synchronized List<String> diskWarnings() {
        return disk.warnings();
    }

    /** Why the disks have no room for another durable state; empty if they have. */
    public synchronized Optional<String> refusalOfDisks() {
        return disk.roomBytes() < REPLICA_BYTES ? Optional.of(disk.refusal()) : Optional.empty();
    }

    boolean isDiskShort() {
        return disk.isShort();
    }

    void onDurability(final Account account) {
        change(_ -> disk.onDurability(account, account.isDurable()));
    }

    // For keepers.

    /** Takes part in the exchange even without a replica, to learn the size of a state before it is opened. */
    public void onKeeping() {
        isKeeper = true;
        readStoredSizes();
        onNews.run();
    }

    /** Whether {@link #refusalToHold} knows enough of the states on these other nodes. */
    public synchronized boolean hasHeard(final NodeSet nodes) {
        return !needsExchange() || (ledger.hasHeard(nodes) && storedSizesRead.isDone());
    }

    /** Why this node has no room for a state of other members beside those that it holds; empty if it has. */
    public synchronized Optional<String> refusalToHold(final String group, final Set<String> held) {
        final long bytes = ledger.bytesOfState(group);
        if (bytes <= REPLICA_BYTES || ledger.usedBytes() <= ledger.ownBudget()) {
            return Optional.empty();
        }
        final long heldBytes = held.stream().mapToLong(ledger::bytesOfState).sum();
        // A full cluster is somewhat above its budget, and its keepers must still be able to restart.
        return bytes + heldBytes <= ledger.ownBudget() + ledger.ownBudget() / 2
                ? Optional.empty()
                : Optional.of("it needs " + Fill.of(bytes) + ", and other states take " + Fill.of(heldBytes)
                        + " of this keeper's budget of " + Fill.of(ledger.ownBudget())
                        + ": give the keeper a larger heap or " + Fill.SETTING);
    }

    /** Whether the size of this state is known, from another node or from the notes of this one. */
    public synchronized boolean counts(final String group) {
        return ledger.bytesOfState(group) > 0;
    }

    /**
     * Why the node of an application has no room for a spare; empty if it has. All states count, because the
     * application may open any of them later.
     *
     * @param uncountedBytes what the state may need, if its size is not known
     */
    public synchronized Optional<String> refusalOfSpare(final String group, final long uncountedBytes) {
        final long allBytes = ledger.usedBytes() + uncountedBytes;
        return ledger.bytesOfState(group) + uncountedBytes <= REPLICA_BYTES
                        || allBytes <= ledger.ownBudget() + ledger.ownBudget() / 2
                ? Optional.empty()
                : Optional.of("all states together may need " + Fill.of(allBytes) + ", and this node has a budget of "
                        + Fill.of(ledger.ownBudget()) + ": give it a larger heap or " + Fill.SETTING);
    }

    // For replicas.

    /**
     * Adds a replica. The more there are, the smaller is its window, so that all windows together stay small.
     *
     * @param wake runs on any thread when the replica must call {@link Account#allowTail}, and look at its file
     */
    public Account open(final String group, final boolean isDurable, final int windowBytes, final Runnable wake) {
        final long regionBytes = regionBytes();
        final Account account;
        synchronized (this) {
            ledger.onOwnRegions(regionBytes);
            final long share =
                    Math.max(WINDOW_MIN_BYTES, HeapShares.windows(ledger.ownBudget()) / (accounts.size() + 1));
            account = new Account(this, group, isDurable, (int) Math.min(windowBytes, share), wake);
            accounts.add(account);
            disk.onDurability(account, isDurable);
            emptyBytes += emptyBytesOf(group);
        }
        change(changed -> changed.onReplica(group, emptyBytesOf(group), 0));
        readStoredSizes();
        onNews.run();
        return account;
    }

    /** A node needs room for a second copy of its states, so beyond half of its heap it would not live long. */
    synchronized Optional<String> refusalToGrow(final Account account) {
        final long bytes = ledger.bytesOfState(account.group());
        if (heapBytes == 0
                || ledger.usedBytes() <= ledger.ownBudget()
                || bytes <= REPLICA_BYTES + account.footprint().heapBytes() + reserves.smallMaxBytes()) {
            return Optional.empty();
        }
        final long allBytes = accounts.stream()
                .map(Account::group)
                .distinct()
                .mapToLong(ledger::bytesOfState)
                .sum();
        return allBytes <= Math.max(heapBytes / 2, ledger.ownBudget() + ledger.ownBudget() / 2)
                ? Optional.empty()
                : Optional.of("this node has too little memory for " + titleOf(account.group()) + ", which needs "
                        + Fill.of(bytes) + " beside " + Fill.of(allBytes - bytes) + " of other states. Its heap has "
                        + Fill.of(heapBytes) + ": restart it with at least -Xmx" + (4 * allBytes / MEBIBYTE + 1) + "m");
    }

    void onChanged(final Account account, final Footprint now, final int moreServing) {
        final String group = account.group();
        change(changed -> {
            // Under the lock, because the sums must always fit the sizes of the accounts.
            final Footprint before = account.replace(now);
            reserves.onChanged(group, before, now);
            disk.onGrown(account, now.heapBytes() - before.heapBytes());
            notes.onGrown(now.heapBytes() - before.heapBytes());
            if (moreServing != 0) {
                notes.onStanding(now);
            }
            changed.onReplica(group, now.heapBytes() - before.heapBytes(), moreServing);
        });
    }

    /** The state has become nearly full, or has room again, so its next refusal is news. */
    synchronized void onAlarmChanged(final String group) {
        Optional.ofNullable(refusalsByGroup.get(group)).ifPresent(refused -> refused.alarm = new Alarm());
    }

    Shares tails() {
        return tails;
    }

    /** Log tails only save time, so they get no more than what the states leave. */
    private long tailPoolBytes() {
        return Math.max(0, Math.min(ledger.ownBudget() / 2, ledger.ownBudget() - ledger.ownBytes()));
    }

    void onClosed(final Account account, final boolean wasServing, final long storedBytes) {
        change(changed -> {
            accounts.remove(account);
            disk.onDurability(account, false);
            emptyBytes -= emptyBytesOf(account.group());
            notes.onStanding(account.footprint());
            reserves.onChanged(account.group(), account.footprint(), Footprint.NONE);
            refusalsByGroup.remove(account.group());
            changed.onReplica(
                    account.group(),
                    -emptyBytesOf(account.group()) - account.footprint().heapBytes(),
                    wasServing ? -1 : 0);
            changed.onStored(account.group(), storedBytes);
        });
        onNews.run();
    }

    synchronized long storedBytesOf(final String group) {
        return ledger.storedBytesOf(group);
    }

    /** See {@link Ledger#onRoster}. */
    public void onRoster(final NodeSet nodes) {
        change(changed -> changed.onRoster(nodes));
    }

    // For the exchange with other nodes.

    /** Sets what runs, on any thread, when {@link #needsExchange} or {@link #takeAnnouncement} may have changed. */
    public void onNews(final Runnable exchange) {
        onNews = exchange;
    }

    /** Whether this node takes part in the exchange. */
    public synchronized boolean needsExchange() {
        return (isKeeper || !accounts.isEmpty()) && ledger.ownBudget() < UNLIMITED;
    }

    /** What the other nodes must be told now, if anything. */
    public synchronized Optional<byte[]> takeAnnouncement() {
        return ledger.isAnnouncementDue() ? Optional.of(ledger.announce().encode()) : Optional.empty();
    }

    /** See {@link Ledger#onMembers}. */
    public void onMembers(final NodeId self, final NodeSet members) {
        change(changed -> changed.onMembers(self, members));
    }

    /** A member has sent this. Returns whether it was an announcement. */
    public boolean onMessage(final NodeId sender, final byte[] message) {
        final Optional<Announcement> read = Announcement.decode(message);
        read.ifPresent(announcement -> change(changed -> changed.onAnnouncement(sender, announcement)));
        return read.isPresent();
    }

    private void change(final Consumer<Ledger> change) {
        final Runnable log;
        final boolean isAnnouncementDue;
        synchronized (this) {
            change.accept(ledger);
            if (limitBytes != ledger.limitBytes()) {
                limitBytes = ledger.limitBytes();
                reserves = new Reserves(limitBytes, accounts);
                notes.onLimitChanged();
            }
            if (notes.takeNews() && storedSizesRead.isDone()) {
                notes.note(accounts, reserves.smallMaxBytes());
            }
            // A node that lags behind has not counted about as much again as is under way. So all nodes together send
            // only half of what is free, and a sixteenth for the writes that need no room.
            final long mostBytes = Math.min(
                    limitBytes, Math.max(DISK_WINDOW_BASE_BYTES, ledger.disks().limitBytes()));
            final long freeBytes = Math.max(0, mostBytes - ledger.usedBytes());
            sendWindowBytes = (Math.min(freeBytes / 2, mostBytes / 4) + mostBytes / 16) / ledger.writers();
            ownFreeBytes = Math.max(0, limitBytes - ledger.usedBytes()) / ledger.writers();
            log = alarm.isDue(ledger.usedBytes(), limitBytes)
                    ? alarm.onFill(use().warning(), use().describe())
                    : Alarm.SILENCE;
            isAnnouncementDue = ledger.isAnnouncementDue();
            tails.resize(tailPoolBytes());
        }
        if (isAnnouncementDue) {
            onNews.run();
        }
        log.run();
    }
}
