/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.map.engine;

import io.totemic.async.Reply;
import io.totemic.calls.SchedulerClock;
import io.totemic.clientprotocol.Answer;
import io.totemic.clientprotocol.Call;
import io.totemic.clientprotocol.Edit;
import io.totemic.clientprotocol.MapCall;
import io.totemic.clientprotocol.Refusal;
import io.totemic.map.EncodedKey;
import io.totemic.map.EncodedWrites;
import io.totemic.map.ForeignKeys;
import io.totemic.map.NotDoneException;
import io.totemic.map.Reason;
import io.totemic.map.RepeatedKeys;
import io.totemic.map.Snapshot;
import io.totemic.map.data.Bytes;
import io.totemic.map.data.Change;
import io.totemic.map.data.Fence;
import io.totemic.map.data.MapResult;
import io.totemic.map.data.Reach;
import io.totemic.map.data.Stored;
import io.totemic.payload.PayloadJson;
import io.totemic.payload.PlainPayloads;
import io.totemic.spi.ClientRequests;
import io.totemic.spi.Followed;
import io.totemic.spi.GuestCall;
import io.totemic.spi.OpenState;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** The calls of clients to maps. Part of the actor; answers come on the threads of the maps. */
final class MapRequests implements ClientRequests {

    private static final Bytes FIRST_BOUND_KEY = Bytes.of(new byte[] {2});

    private record Eviction(ProxyMap map, long session, CompletableFuture<Boolean> isComplete) {
        static Eviction begin(final ProxyMap map, final long session) {
            return new Eviction(map, session, map.evict(session).toCompletableFuture());
        }
    }

    private final Scans scans;

    /** The maps to which each session that ends with this node has written ephemeral entries. */
    private final Map<Session, Set<ProxyMap>> written = new HashMap<>();

    private final List<Eviction> evictions = new ArrayList<>();

    /** The maps to which the current batch has written, with the session of the last such write. */
    private final Map<ProxyMap, Long> writtenInBatch = new HashMap<>();

    MapRequests(final SchedulerClock clock) {
        scans = new Scans(clock);
    }

    @Override
    public void onBatchOver() {
        writtenInBatch.clear();
    }

    @Override
    public Running make(final Call.ToState call, final OpenState state, final Session session) {
        return make(call, state, session, Optional.empty());
    }

    @Override
    public Running make(final Call.ToState call, final OpenState state, final Session session, final GuestCall guest) {
        return make(call, state, session, Optional.of(guest));
    }

    private Running make(
            final Call.ToState call, final OpenState state, final Session session, final Optional<GuestCall> guest) {
        final ProxyMap map = ((OpenMap) state).proxy();
        if (wouldMissKeys(call, map)) {
            return Running.of(Refusal.OTHER_SERIALIZER.because(
                    "nodes write the keys of this map with a serializer of Pekko, which a client does not have"));
        }
        if (guest.isEmpty()
                && call instanceof MapCall.Write write
                && write.changes().stream().anyMatch(Edit::ephemeral)) {
            final Set<ProxyMap> maps = written.computeIfAbsent(session, absent -> new LinkedHashSet<>());
            maps.removeIf(ProxyMap::isClosed);
            maps.add(map);
        }
        final Reply<?> interest = new Reply<>();
        return new Running(answer(call, map, session.number(), guest, interest), interest);
    }

    @Override
    public Optional<Followed> follow(final OpenState state, final Runnable onChanged) {
        final ProxyMap map = ((OpenMap) state).proxy();
        map.follow(onChanged);
        return Optional.of(new Followed(map::isClosed, map::takeChanges, map::takenAt, map::unfollow));
    }

    /** Whether the client spells a key as CBOR that the nodes spell otherwise, so that each would see its own entry. */
    private static boolean wouldMissKeys(final Call call, final ProxyMap map) {
        final EncodedKey key = switch (call) {
            case MapCall.Write write
            when !write.changes().isEmpty() -> write.changes().get(0).key();
            case MapCall.Read read when !read.keys().isEmpty() -> read.keys().get(0);
            case MapCall.ToKey read -> read.key();
            default -> null;
        };
        if (key == null || key.isExact() || key.bytes().compareTo(FIRST_BOUND_KEY) >= 0) {
            return false;
        }
        final SortedMap<Bytes, Stored> later = map.local().entries().tailMap(FIRST_BOUND_KEY);
        return !later.isEmpty()
                && PlainPayloads.isBound(later.firstKey().content())
                && PayloadJson.isObject(key.bytes().content());
    }

    private CompletionStage<Answer> answer(
            final Call call,
            final ProxyMap map,
            final long session,
            final Optional<GuestCall> guest,
            final Reply<?> interest) {
        if (call instanceof MapCall.Write write) {
            final List<Change> changes =
                    write.changes().stream().map(Edit::toChange).toList();
            final Optional<String> repeated = RepeatedKeys.refusalOf(changes, write.fence() != null);
            if (repeated.isPresent()) {
                throw new NotDoneException(Reason.REFUSED, repeated.get());
            }
            final EncodedWrites writes = new EncodedWrites(
                    changes,
                    write.changes().stream().map(Edit::key).toList(),
                    write.returnFormer(),
                    !write.allSpellings(),
                    session);
            final Fence fence = write.fence() == null ? null : write.fence().toFence();
            writtenInBatch.put(map, session);
            return map.write(writes.fencedBy(fence).sparing(write.spared()).with(write.toExtras()), guest, interest)
                    .thenApply(MapRequests::answerOf);
        }
        if (call instanceof MapCall.Destroy) {
            return map.destroy(interest).thenApply(done -> new Answer.Done());
        }
        final OptionalLong writer =
                writtenInBatch.containsKey(map) ? OptionalLong.of(writtenInBatch.get(map)) : OptionalLong.empty();
        if (call instanceof MapCall.Scan scan) {
            return scans.resume(scan)
                    .map(CompletableFuture::completedStage)
                    .orElseGet(() -> map.read(writer, interest)
                            .thenApply(moment -> scans.begin(scan, map.keep(moment), moment)));
        }
        if (call instanceof MapCall.Read read) {
            final CompletionStage<Snapshot<?, ?>> moment = read.turnMs() != null
                    ? map.reserve(session, read.reach(), read.turnMs(), interest)
                    : map.localIfServing()
                            .filter(copy -> read.local())
                            .<CompletionStage<Snapshot<?, ?>>>map(CompletableFuture::completedFuture)
                            .orElseGet(() -> map.read(writer, interest));
            return moment.thenApply(found -> Excerpts.of(read, found));
        }
        final CompletionStage<Snapshot<?, ?>> read = call instanceof MapCall.Reserve reserve
                ? map.reserve(session, Reach.of(reserve.key().bytes()), reserve.turnMs(), interest)
                : map.read(writer, interest);
        return read.thenApply(moment -> {
            final Optional<Stored> found = call instanceof MapCall.ToKey toKey
                    ? ForeignKeys.find(toKey.key(), moment.state())
                    : Optional.empty();
            return Answer.Entries.of(
                    moment.place(),
                    call instanceof MapCall.Count count && count.prefix() != null
                            ? moment.state().countStartingWith(count.prefix().bytes())
                            : moment.size(),
                    found.map(Answer.Item::of).stream().toList(),
                    null);
        });
    }

    private static Answer answerOf(final MapResult result) {
        if (result instanceof MapResult.Stale stale) {
            return new Answer.StaleToken(stale.latest());
        }
        if (result instanceof MapResult.RangeChanged changed) {
            return new Answer.RangeChanged(changed.range());
        }
        if (result instanceof MapResult.Unmet unmet) {
            return new Answer.Unmet(unmet.change(), Answer.Item.of(unmet.current()));
        }
        final MapResult.Written written = (MapResult.Written) result;
        return new Answer.Written(written.version(), written.isFormerKnown(), Answer.Item.of(written.former()));
    }

    /** Removes the ephemeral entries of a session that has ended. */
    @Override
    public void onEnded(final Session session, final boolean isPlanned) {
        written.getOrDefault(session, Set.of()).forEach(map -> evictions.add(Eviction.begin(map, session.number())));
        written.remove(session);
    }

    @Override
    public int endingSessions() {
        return evictions.size();
    }

    @Override
    public void onTick(final long nowNs) {
        evictions.removeIf(each -> each.isComplete.getNow(false));
        evictions.replaceAll(each -> each.isComplete.isDone() ? Eviction.begin(each.map, each.session) : each);
        scans.onTick(nowNs);
    }

    @Override
    public boolean isIdle() {
        return evictions.isEmpty() && scans.isIdle();
    }
}
