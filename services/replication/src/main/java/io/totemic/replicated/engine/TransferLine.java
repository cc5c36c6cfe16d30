/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.replicated.engine;

import io.totemic.protocol.Effects;
import io.totemic.protocol.Level;
import io.totemic.protocol.MixedWith;
import io.totemic.protocol.group.GroupMember;
import io.totemic.protocol.message.Segment;
import io.totemic.protocol.message.TransferId;
import io.totemic.protocol.message.Transfers;
import io.totemic.replicated.engine.core.Replica;
import io.totemic.replicated.engine.core.ReplicaEffect;
import io.totemic.replicated.engine.core.Round;
import io.totemic.replicated.engine.core.Transfer;
import io.totemic.replicated.engine.core.TransferStep;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** A replica's use of the {@link Transfers} of its node. Called only by its actor. */
final class TransferLine<S> {

    /** What the ring loop has to tell the actor. */
    sealed interface News {}

    private record Wanted(Transfer transfer, int bytes) implements News {}

    private record Ended(Transfer transfer) implements News {}

    private record Arrived(Transfer transfer, byte[] bytes, int totalBytes) implements News {}

    private record Lost(Transfer transfer) implements News {}

    private record Listener(Transfer transfer, Consumer<News> toActor) implements Transfers.Source, Transfers.Sink {

        @Override
        public void onWanted(final int bytes) {
            toActor.accept(new Wanted(transfer, bytes));
        }

        @Override
        public void onEnded() {
            toActor.accept(new Ended(transfer));
        }

        @Override
        public void onBytes(final byte[] bytes, final int totalBytes) {
            toActor.accept(new Arrived(transfer, bytes, totalBytes));
        }

        @Override
        public void onLost() {
            toActor.accept(new Lost(transfer));
        }
    }

    private final Transfers transfers;
    private final Snapshots<S> snapshots;
    private final Replica core;
    private final Consumer<News> toActor;

    /** How many bytes each offer has so far. */
    private final Map<Transfer, Integer> offered = new LinkedHashMap<>();

    /** The same for what this replica fetches. */
    private final Map<Transfer, Integer> fetched = new LinkedHashMap<>();

    /** The snapshot that goes to all members, in the order; null if there is none. */
    @MixedWith(Level.V0_6)
    private Transfer ordered;

    TransferLine(
            final Transfers transfers, final Snapshots<S> snapshots, final Replica core, final Consumer<News> toActor) {
        this.transfers = transfers;
        this.snapshots = snapshots;
        this.core = core;
        this.toActor = toActor;
    }

    void on(final TransferStep step, final S state) {
        switch (step) {
            case TransferStep.OfferSnapshot(Transfer transfer) -> {
                snapshots.take(transfer, state);
                offer(transfer, Transfer.SNAPSHOT, Segment.UNKNOWN);
            }
            case TransferStep.OfferEntries(Transfer transfer, byte[] entries) -> {
                offer(transfer, Transfer.ENTRIES, 1 + entries.length);
                transfers.append(idOf(transfer), entries, 1 + entries.length);
            }
            case TransferStep.Withdraw(GroupMember receiver) ->
                List.copyOf(offered.keySet()).stream()
                        .filter(transfer -> transfer.receiver().equals(receiver))
                        .forEach(this::withdraw);
            case TransferStep.Start(Transfer transfer) -> {
                fetched.put(transfer, 0);
                transfers.fetch(idOf(transfer), new Listener(transfer, toActor));
            }
            case TransferStep.Cancel(Transfer transfer) -> {
                fetched.remove(transfer);
                transfers.cancel(idOf(transfer));
            }
        }
    }

    private void offer(final Transfer transfer, final byte kind, final int totalBytes) {
        offered.put(transfer, 1);
        transfers.offer(idOf(transfer), new Listener(transfer, toActor));
        transfers.append(idOf(transfer), new byte[] {kind}, totalBytes);
    }

    private void withdraw(final Transfer transfer) {
        offered.remove(transfer);
        snapshots.drop(transfer);
        transfers.withdraw(idOf(transfer));
    }

    void on(final News news, final Effects<ReplicaEffect> out) {
        switch (news) {
            case Wanted(Transfer transfer, int bytes) -> snapshots.encode(transfer, bytes);
            case Ended(Transfer transfer) -> withdraw(transfer);
            case Arrived(Transfer transfer, byte[] bytes, int totalBytes) -> {
                fetched.computeIfPresent(
                        transfer, (_, had) -> had + bytes.length == totalBytes ? null : had + bytes.length);
                core.onTransferred(transfer, bytes, totalBytes, out);
            }
            case Lost(Transfer transfer) -> {
                fetched.remove(transfer);
                core.onTransferLost(transfer, out);
            }
        }
    }

    void onEncoded(final Snapshots.Encoded<S> chunk, final Effects<ReplicaEffect> out) {
        final Transfer transfer = chunk.transfer();
        if (transfer.equals(ordered)) {
            core.onChunkEncoded(transfer.round(), chunk.bytes(), chunk.remainingBytes(), out);
        } else if (offered.containsKey(transfer)) {
            final int totalBytes = offered.merge(transfer, chunk.bytes().length, Integer::sum) + chunk.remainingBytes();
            transfers.append(idOf(transfer), chunk.bytes(), totalBytes);
            core.onStateBytes(totalBytes);
            if (chunk.remainingBytes() == 0) {
                snapshots.drop(transfer);
            }
        }
    }

    @MixedWith(Level.V0_6)
    void beginInOrder(final Round round, final S state) {
        ordered = new Transfer(round, round.opener(), round.opener());
        snapshots.take(ordered, state);
        encodeInOrder();
    }

    @MixedWith(Level.V0_6)
    void encodeInOrder() {
        snapshots.encode(ordered, 0);
    }

    @MixedWith(Level.V0_6)
    void endInOrder() {
        snapshots.drop(ordered);
        ordered = null;
    }

    /** The replica has ended. */
    void close() {
        List.copyOf(offered.keySet()).forEach(this::withdraw);
        fetched.keySet().forEach(transfer -> transfers.cancel(idOf(transfer)));
        fetched.clear();
        snapshots.dropAll();
    }

    private static TransferId idOf(final Transfer transfer) {
        return new TransferId(
                transfer.source().node(),
                transfer.receiver().node(),
                transfer.round().ringSeq(),
                DiskLine.keyOf(transfer.round()),
                transfer.receiver().number());
    }
}
