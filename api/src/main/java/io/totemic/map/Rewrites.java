/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.map;

import io.totemic.UnreadableMessageException;
import io.totemic.annotation.InternalApi;
import io.totemic.map.data.Bytes;
import io.totemic.map.data.Change;
import io.totemic.map.data.Stored;
import io.totemic.payload.UnknownFields;
import io.totemic.replicated.Place;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * The puts of one write whose values still lack the unknown fields of the entries that they replace. Such a write must
 * not be sent before it is {@linkplain EncodedWrites#completedBy completed}.
 *
 * @param indexes of those puts among the changes
 */
@InternalApi
public record Rewrites(List<Integer> indexes, UnknownFields<?> fields) {
    static final Rewrites NONE = new Rewrites(List.of(), null);

    /**
     * The puts that rely on what their caller has read. Another process may have read a version. Without one, only a
     * value that was read here can have been changed and written back.
     */
    static Rewrites among(final List<Change> changes, final UnknownFields<?> fields, final boolean isGuarded) {
        final List<Integer> indexes = new ArrayList<>(0);
        for (int i = 0; i < changes.size(); i++) {
            final Change change = changes.get(i);
            final boolean mayRewrite = switch (change.condition().kind()) {
                case VERSION, OWN_VERSION -> true;
                case PRESENT -> fields.haveBeenMet();
                case ANY ->
                    fields.haveBeenMet()
                            && (isGuarded || isChecked(changes, change))
                            && !isRemovedBy(changes.subList(0, i), change);
                case ABSENT -> false;
            };
            if (mayRewrite && change.value() != null) {
                indexes.add(i);
            }
        }
        return indexes.isEmpty() ? NONE : new Rewrites(indexes, fields);
    }

    private static boolean isChecked(final List<Change> changes, final Change put) {
        return changes.stream()
                .anyMatch(each -> each.condition().needsEntry() && each.key().equals(put.key()));
    }

    private static boolean isRemovedBy(final List<Change> earlier, final Change put) {
        return earlier.stream()
                .anyMatch(each ->
                        each.action() == Change.Action.REMOVE && each.key().equals(put.key()));
    }

    /** Completes the puts for which the entry is known: its version is the expected one, or is later already. */
    EncodedWrites completeKnown(final EncodedWrites writes, final Function<EncodedKey, Optional<Stored>> recent) {
        final List<Change> changes = new ArrayList<>(writes.changes());
        final List<Integer> open = new ArrayList<>(0);
        for (final int index : indexes) {
            final Place expected = changes.get(index).condition().version();
            recent.apply(writes.keys().get(index))
                    .filter(entry -> expected != null && entry.version().compareTo(expected) >= 0)
                    .ifPresentOrElse(
                            entry -> changes.set(index, over(entry, changes.get(index))), () -> open.add(index));
        }
        return writes.with(changes, new Rewrites(open, fields));
    }

    EncodedWrites complete(final EncodedWrites writes, final Function<EncodedKey, Optional<Stored>> current) {
        final List<Change> changes = new ArrayList<>(writes.changes());
        for (final int index : indexes) {
            current.apply(writes.keys().get(index))
                    .ifPresent(entry -> changes.set(index, over(entry, changes.get(index))));
        }
        return writes.with(changes, NONE);
    }

    private Change over(final Stored entry, final Change put) {
        final Place expected = put.condition().version();
        if (expected != null && !expected.equals(entry.version())) {
            return put;
        }
        return Refusals.encoded(() -> {
            try {
                return put.withValue(Bytes.of(
                        fields.carryOver(entry.value().content(), put.value().content())));
            } catch (final UnreadableMessageException e) {
                if (expected == null) {
                    // The caller has not derived its value from this one.
                    return put;
                }
                throw new NotDoneException(
                        Reason.REFUSED,
                        "the value of key " + RepeatedKeys.textOf(put.key()) + " cannot be read here, so only a put"
                                + " without a condition may replace it: " + e.getMessage());
            }
        });
    }
}
