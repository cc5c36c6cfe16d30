/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.clientprotocol;

import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import io.totemic.annotation.InternalApi;
import io.totemic.map.EncodedKey;
import io.totemic.map.FunctionLine;
import io.totemic.map.MapStore;
import io.totemic.map.data.Fence;
import io.totemic.replicated.Place;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** A call to a map. */
@InternalApi
public sealed interface MapCall extends Call.ToState {
    String map();

    @Override
    default StateName state() {
        return new StateName(MapStore.KIND, map());
    }

    @Override
    default boolean mayChange() {
        return this instanceof Write || this instanceof Destroy;
    }

    /** A call that reads one entry. */
    sealed interface ToKey extends MapCall {
        EncodedKey key();
    }

    record Get(String map, boolean create, Long timeoutMs, EncodedKey key) implements ToKey {
        public Get {
            Limits.require(key != null, "key is missing");
        }
    }

    /** Like {@link Get}, but answered when the other writers of the key give way, which they do for {@code turnMs}. */
    record Reserve(String map, boolean create, Long timeoutMs, String session, EncodedKey key, Integer turnMs)
            implements ToKey {
        private static final int TURN_MS = 1_000;

        public Reserve {
            Limits.require(session != null && key != null, "name a session and a key");
            turnMs = Objects.requireNonNullElse(turnMs, TURN_MS);
            Limits.require(
                    turnMs >= 1 && turnMs <= FunctionLine.LONGEST_TURN.toMillis(),
                    "turnMs must be 1.." + FunctionLine.LONGEST_TURN.toMillis());
        }

        @Override
        public Optional<Call.Access> access() {
            return Optional.of(new Call.Access(true, map));
        }
    }

    /** Counts the keys with the prefix, or all if there is none. */
    record Count(String map, boolean create, Long timeoutMs, EncodedKey prefix) implements MapCall {}

    /**
     * A later page needs the cursor of the page before it, and the last key of that page. With {@code since}, only what
     * has changed after that place is read. A page that has reached its {@code limit} of keys is the last one.
     */
    record Scan(
            String map,
            boolean create,
            Long timeoutMs,
            EncodedKey prefix,
            String cursor,
            EncodedKey after,
            Place since,
            Integer limit)
            implements MapCall {
        public Scan {
            Limits.require(cursor == null || after != null, "a cursor needs the last key as \"after\"");
            Limits.require(limit == null || limit >= 1, "limit must be at least 1");
        }
    }

    record Write(
            String map,
            boolean create,
            Long timeoutMs,
            String session,
            List<Edit> changes,
            boolean returnFormer,
            boolean allSpellings,
            @JsonDeserialize(using = NeverNull.class) FenceField fence,
            Integer spareRevisions,
            Call.Once once)
            implements MapCall, Call.Numbered {
        public Write {
            Limits.require(
                    spareRevisions == null || (spareRevisions >= 0 && spareRevisions < FunctionLine.ROUND_MAX),
                    "spareRevisions must be 0.." + (FunctionLine.ROUND_MAX - 1));
            Limits.require(
                    changes != null && changes.stream().allMatch(Objects::nonNull),
                    "changes must be a list of objects");
            Limits.require(
                    session != null || changes.stream().noneMatch(Edit::ephemeral),
                    "an ephemeral entry needs a session");
        }

        @Override
        public Write with(final Call.Once number) {
            return new Write(
                    map,
                    create,
                    timeoutMs,
                    session,
                    changes,
                    returnFormer,
                    allSpellings,
                    fence,
                    spareRevisions,
                    number);
        }

        /** How many revisions before that of the write go to no other. */
        public int spared() {
            return Objects.requireNonNullElse(spareRevisions, 0);
        }
    }

    /**
     * The fence of a {@link Write}: either the token of the caller, or the wish to forget the fence.
     *
     * @param bareName the name without the prefix of the client, under which release 0.6 may have stored the fence
     */
    record FenceField(String name, Place token, Boolean remove, String bareName) {
        public FenceField {
            Limits.require(name != null, "name is missing");
            Limits.require((token != null) != Boolean.TRUE.equals(remove), "give either a token, or remove");
            final var _ = token == null ? Fence.removalOf(name) : Fence.of(name, token);
        }

        /** The field for a node that speaks this version; null for null. */
        public static FenceField of(final Fence given, final ProtocolVersion version) {
            if (given == null) {
                return null;
            }
            final Fence fence = version.knowsBareNames() ? given : given.asOfRelease06();
            final String bareName =
                    fence.former() == null ? null : fence.former().text();
            return fence.isRemoval()
                    ? new FenceField(fence.text(), null, true, bareName)
                    : new FenceField(fence.text(), fence.token(), null, bareName);
        }

        public Fence toFence() {
            final Fence fence = token == null ? Fence.removalOf(name) : Fence.of(name, token);
            return bareName == null ? fence : fence.formerly(bareName, false);
        }
    }

    record Destroy(String map, Long timeoutMs) implements MapCall {}

    record Watch(String session, long id, String map, EncodedKey key, boolean prefix) implements Call.ToWatch {
        public Watch {
            Limits.require(key != null, "key is missing");
        }

        @Override
        public StateName state() {
            return new StateName(MapStore.KIND, map);
        }
    }
}
