/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.map;

import io.totemic.UnreadableMessageException;
import io.totemic.map.data.Bytes;
import io.totemic.map.data.Change;
import io.totemic.map.data.MapContent;
import io.totemic.map.data.MapResult;
import io.totemic.map.data.Stored;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;

/** One call of {@link BlockingMap} that changes many entries, with a command for each batch of them. */
final class Batches<K, V> {
    /** Well below the limit of a command, and short enough not to hold up other calls. */
    private static final long BATCH_BYTES = 512 * 1024;

    private final BlockingMap<K, V> map;
    private final BlockingCall<K, V> call;
    private final EntryCodec<K, V> codec;
    private List<Change> changes = new ArrayList<>();
    private List<EncodedKey> keys = new ArrayList<>();
    private long bytes;
    private long made;

    /** What a function has thrown for the first entry that it could not read. */
    private UnreadableMessageException unreadable;

    private Batches(final BlockingMap<K, V> map, final BlockingCall<K, V> call) {
        this.map = map;
        this.call = call;
        codec = call.codec();
    }

    /** Makes one call, and returns whether it has changed an entry. */
    static <K, V> boolean run(final BlockingMap<K, V> map, final Consumer<Batches<K, V>> work) {
        return map.writing(call -> {
            final Batches<K, V> batches = new Batches<>(map, call);
            work.accept(batches);
            return batches.made > 0;
        });
    }

    void putAll(final Map<? extends K, ? extends V> entries) {
        counting(() -> {
            final Consumer<EncodedWrites> send = batch -> write(map.guarded(call, batch));
            entries.forEach((key, value) -> {
                final Write<K, V> write = Write.put(key, value);
                final EncodedKey encoded = Refusals.encoded(() -> codec.key(write.key()));
                add(encoded, Refusals.encoded(() -> codec.change(encoded, write)), send);
            });
            flush(send);
        });
    }

    void clear() {
        counting(() -> {
            for (final Bytes stored : call.readInOrder().state().entries().keySet()) {
                final EncodedKey key = EncodedKey.exactly(stored);
                add(key, EntryCodec.removal(key), this::write);
            }
            flush(this::write);
        });
    }

    /** An entry that was written since its test is tested again. */
    void removeIf(final Predicate<StoredEntry<K, V>> test) {
        changeEach(
                call.readInOrder().state(),
                entry -> test.test(entry) ? EntryCodec.removal(EncodedKey.exactly(entry.bytes())) : null);
    }

    void replaceAll(final Function<StoredEntry<K, V>, V> function) {
        final MapContent state = call.readInOrder().state();
        changeEach(state, entry -> {
            if (isSuperseded(entry.bytes(), state)) {
                return null;
            }
            final V value = RunningFunctions.on(codec, entry.bytes(), function).apply(entry);
            return codec.rewrite(EncodedKey.exactly(entry.bytes()), entry.stored(), value, Lifetime.FOREVER);
        });
    }

    /** Whether an equal key has a later entry. Writing this one would make it the one that counts. */
    private static boolean isSuperseded(final Bytes stored, final MapContent state) {
        final Bytes canonical = state.spellings().canonicalOf(stored);
        return state.spellings().duplicated().contains(canonical)
                && !new EncodedKey(canonical, null, null, false)
                        .storedIn(state)
                        .get(0)
                        .equals(stored);
    }

    /** Entries that the function cannot read stay as they are, and are reported when all others are done. */
    private void changeEach(final MapContent state, final Function<StoredEntry<K, V>, Change> function) {
        counting(() -> {
            final Consumer<EncodedWrites> send = batch -> writeOrRepeat(batch, function);
            state.entries().forEach((key, stored) -> {
                final Change change = changeOf(key, stored, function);
                if (change != null) {
                    add(EncodedKey.exactly(key), change.ifStill(stored), send);
                }
            });
            flush(send);
        });
        if (unreadable != null) {
            throw unreadable;
        }
    }

    /** Null to leave the entry as it is. */
    private Change changeOf(final Bytes key, final Stored stored, final Function<StoredEntry<K, V>, Change> function) {
        try {
            return stored == null ? null : function.apply(new StoredEntry<>(map, codec, key, stored));
        } catch (final UnreadableMessageException e) {
            unreadable = unreadable == null ? e : unreadable;
            return null;
        }
    }

    /**
     * One entry that has changed stops a whole batch, and busy entries would stop every batch. So its changes are then
     * sent one by one, side by side, and those that fail twice take turns with the other writers.
     */
    private void writeOrRepeat(final EncodedWrites batch, final Function<StoredEntry<K, V>, Change> function) {
        if (write(batch)) {
            return;
        }
        final List<Change> revised = new ArrayList<>();
        writeEach(batch.changes(), (key, current) -> {
            final Change change = changeOf(key, current, function);
            if (change != null) {
                revised.add(change.ifStill(current));
            }
        });
        writeEach(
                revised,
                (key, outdated) -> made += call.update(EncodedKey.exactly(key), current -> {
                    final Change change = changeOf(key, current, function);
                    return Decision.of(change, change == null ? 0 : 1);
                }));
    }

    private void writeEach(final List<Change> single, final BiConsumer<Bytes, Stored> onUnmet) {
        final List<MapResult> results = call.writeEach(single.stream()
                .map(change -> EncodedWrites.of(EncodedKey.exactly(change.key()), change))
                .toList());
        made += results.stream().filter(MapResult.Written.class::isInstance).count();
        for (int i = 0; i < single.size(); i++) {
            if (results.get(i) instanceof MapResult.Unmet unmet) {
                onUnmet.accept(single.get(i).key(), unmet.current());
            }
        }
    }

    private boolean write(final EncodedWrites batch) {
        final boolean isMade = call.write(batch) instanceof MapResult.Written;
        made += isMade ? batch.changes().size() : 0;
        return isMade;
    }

    private void add(final EncodedKey key, final Change change, final Consumer<EncodedWrites> send) {
        if (bytes + EncodedWrites.bytesOf(change) > BATCH_BYTES) {
            flush(send);
        }
        changes.add(change);
        keys.add(key);
        bytes += EncodedWrites.bytesOf(change);
    }

    private void flush(final Consumer<EncodedWrites> send) {
        if (!changes.isEmpty()) {
            final EncodedWrites batch = new EncodedWrites(changes, keys, false, false);
            changes = new ArrayList<>();
            keys = new ArrayList<>();
            bytes = 0;
            send.accept(batch);
        }
    }

    /** The reason of a failure holds only for the last batch, so the message says what was done before. */
    private void counting(final Runnable work) {
        try {
            work.run();
        } catch (final NotDoneException e) {
            throw made == 0 ? e : e.after(made + " entries had been changed before");
        }
    }
}
