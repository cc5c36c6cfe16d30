/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation;

import io.totemic.membership.RingIdStore;
import io.totemic.protocol.RingId;
import io.totemic.quorum.ExpectedVotesStore;
import io.totemic.quorum.RosterStore;
import io.totemic.quorum.core.Identity;
import io.totemic.quorum.core.Roster;
import io.totemic.quorum.core.RosterRecord;
import io.totemic.quorum.lease.PromiseStore;
import io.totemic.storage.Disk;
import io.totemic.storage.LifeStore;
import io.totemic.storage.StoredState;
import java.util.Arrays;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.LongConsumer;

/**
 * The files of one node, which outlive its incarnations: the ring id, the expected votes, and the lives and files of
 * state machines. As in production, a write may overtake another, and the slower one does not bring back an older ring
 * id.
 */
final class SimulatedDisk {

    /** One write in this many is complete before anything else can happen. */
    private static final int INSTANT_WRITES = 8;

    private static final long MIN_WRITE_NS = 100_000L;
    private static final int WRITE_NS = 2_000_000;
    private static final int SLOW_WRITE_NS = 2_000_000_000;

    /** One write in this many is slow. */
    private static final int SLOW_WRITES = 10;

    private final SimulatedScheduling scheduling;
    private final SimulatedDirectory replicas;
    private long stored;
    private int storedVotes;

    /** The longest promise, and the longest lease of a client. */
    private final long[] storedPromisesNs = new long[2];

    private Optional<LifeStore.Census> census = Optional.empty();
    private RosterRecord storedRoster;
    private final TreeMap<String, LifeStore.Life> lives = new TreeMap<>();
    private int losses;
    private boolean isFaulty;
    private long writeNs;
    private LongConsumer onSlowWrite = tookNs -> {};

    /** If {@code isFaulty}, one write in ten is slow. */
    SimulatedDisk(final SimulatedScheduling scheduling, final boolean isFaulty) {
        this.scheduling = scheduling;
        this.isFaulty = isFaulty;
        replicas = new SimulatedDirectory(scheduling, this::tookNs);
    }

    /** Sets what is told the duration of each write that is slow by chance, when the write begins. */
    void onSlowWrite(final LongConsumer listener) {
        onSlowWrite = listener;
    }

    /** The files of durable replicas. */
    SimulatedDirectory replicas() {
        return replicas;
    }

    /**
     * Deletes or damages the files, which is the same to the node. What it knows of the roster stays: a node that
     * forgets its promises cannot keep them.
     */
    void lose() {
        // A node without a file uses the time of day, in ms.
        stored = scheduling.nowNs() / 1_000_000;
        storedVotes = 0;
        Arrays.fill(storedPromisesNs, 0);
        census = Optional.empty();
        lives.clear();
        replicas.lose();
        losses++;
    }

    /** Puts this sequence into the ring id file. */
    void put(final long ringSeq) {
        stored = ringSeq;
    }

    /** The node was part of a cluster that has agreed on this roster, unless it was part of another one. */
    void putFirst(final Roster roster) {
        if (storedRoster == null) {
            storedRoster = new RosterRecord(1, roster, Optional.empty(), Identity.NONE);
        }
    }

    /** How often the files were lost. */
    int losses() {
        return losses;
    }

    /** Makes each write take this long; 0 is normal. */
    void slow(final long newWriteNs) {
        writeNs = newWriteNs;
    }

    /** No write is slow or fails from now on. */
    void heal() {
        isFaulty = false;
        writeNs = 0;
        replicas.fail(false);
    }

    /** Opens the files for one incarnation. */
    Mount mount() {
        return new Mount();
    }

    private long tookNs() {
        if (writeNs > 0) {
            return writeNs;
        }
        if (scheduling.random().nextInt(INSTANT_WRITES) == 0) {
            return 0;
        }
        final boolean isSlow = isFaulty && scheduling.random().nextInt(SLOW_WRITES) == 0;
        final long tookNs = MIN_WRITE_NS + scheduling.random().nextInt(isSlow ? SLOW_WRITE_NS : WRITE_NS);
        if (isSlow) {
            onSlowWrite.accept(tookNs);
        }
        return tookNs;
    }

    /** The files as one incarnation has them open. When they are closed, pending writes are lost. */
    final class Mount implements RingIdStore, Executor {
        private Runnable onWritten = () -> {};
        private final SimulatedDirectory.Access replicaFiles = replicas.new Access();
        private boolean isClosed;
        private RosterRecord lastRoster;

        /** Sets what is run after each write that the ring loop waits for. */
        void onWritten(final Runnable task) {
            onWritten = task;
        }

        /** The files as values, for a node without a {@link SimulatedHost}. */
        StoredState stored() {
            return new StoredState(this, expectedVotes(), rosters(), lives(), promises());
        }

        /** Runs the write of a small file when the disk gets to it. */
        @Override
        public void execute(final Runnable write) {
            scheduling.schedule(tookNs(), () -> {
                if (!isClosed) {
                    write.run();
                    onWritten.run();
                }
            });
        }

        void close() {
            isClosed = true;
            replicaFiles.close();
        }

        int logBytes() {
            return replicas.logBytes;
        }

        /** The files of durable replicas. */
        Disk replicaFiles() {
            return replicaFiles;
        }

        /** The file with the expected votes. */
        ExpectedVotesStore expectedVotes() {
            return new ExpectedVotesStore() {
                @Override
                public int load() {
                    return storedVotes;
                }

                @Override
                public void store(final int votes) {
                    scheduling.schedule(tookNs(), () -> {
                        if (!isClosed) {
                            storedVotes = Math.max(storedVotes, votes);
                        }
                    });
                }
            };
        }

        /** The file with the longest promise. */
        PromiseStore promises() {
            return promisesIn(0);
        }

        private PromiseStore promisesIn(final int file) {
            return new PromiseStore() {
                @Override
                public PromiseStore forClients() {
                    return promisesIn(1);
                }

                @Override
                public boolean isFirstStart() {
                    // This disk loses only all its files together.
                    return storedPromisesNs[0] == 0;
                }

                @Override
                public long load() {
                    return storedPromisesNs[file];
                }

                @Override
                public void store(final long promiseNs, final Runnable onDone) {
                    execute(() -> {
                        storedPromisesNs[file] = promiseNs;
                        onDone.run();
                    });
                }
            };
        }

        /** The file with the roster. */
        RosterStore rosters() {
            return new RosterStore() {
                @Override
                public boolean hasReplicatedData() {
                    return !lives.isEmpty();
                }

                @Override
                public Optional<RosterRecord> load() {
                    return Optional.ofNullable(storedRoster);
                }

                @Override
                @SuppressWarnings("ReferenceEquality") // only the last write counts, also of two equal ones
                public void store(final RosterRecord record, final Runnable onStored) {
                    lastRoster = record;
                    // Its own random numbers, since most runs never change their roster.
                    final long seed = 31L * scheduling.nowNs() + record.number();
                    scheduling.schedule(new SplittableRandom(seed).nextLong(WRITE_NS), () -> {
                        if (!isClosed && record == lastRoster) {
                            storedRoster = record;
                            if (record.pledge().isPresent()
                                    || !record.identity().isSettled()) {
                                onStored.run();
                                onWritten.run();
                            }
                        }
                    });
                }
            };
        }

        /** The file with the lives of state machines. Like the real one, it shows a change before that is written. */
        LifeStore lives() {
            return new LifeStore() {
                private final TreeMap<String, Life> changed = new TreeMap<>();

                @Override
                public Optional<Census> census() {
                    return census;
                }

                @Override
                public void store(final Optional<Census> taken) {
                    census = taken;
                }

                @Override
                public Life load(final String group) {
                    return changed.getOrDefault(group, lives.getOrDefault(group, Life.NONE));
                }

                @Override
                public void store(final String group, final Life life, final Runnable onStored) {
                    changed.put(group, life);
                    scheduling.schedule(tookNs(), () -> {
                        if (!isClosed) {
                            // The real file is written by one thread, so no slow write brings an erased life back.
                            lives.put(group, Life.NONE.equals(changed.get(group)) ? Life.NONE : life);
                            onStored.run();
                        }
                    });
                }
            };
        }

        @Override
        public long load() {
            return stored;
        }

        @Override
        public long timeOfDayMs() {
            return scheduling.nowNs() / SimulatedHost.NS_PER_MS_OF_DAY;
        }

        @Override
        public void persist(final long seq, final Consumer<Throwable> onDone) {
            scheduling.schedule(tookNs(), () -> {
                if (!isClosed) {
                    stored = stored == 0 ? seq : RingId.youngerSeq(stored, seq);
                    onDone.accept(null);
                    onWritten.run();
                }
            });
        }
    }
}
