/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.user;

import io.totemic.map.core.MapCommand;
import io.totemic.map.core.MapState;
import io.totemic.map.data.Bytes;
import io.totemic.map.data.Change;
import io.totemic.map.data.Condition;
import io.totemic.map.data.Fence;
import io.totemic.map.data.MapResult;
import io.totemic.map.data.Message;
import io.totemic.map.data.Stored;
import io.totemic.replicated.Place;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;

/** The writes to a map, for the timeline. */
final class MapLines {

    /** Of a write with more changes, the others are only counted. */
    private static final int CHANGES_SHOWN = 20;

    private MapLines() {}

    static void add(final EntryLines lines, final MapState before, final MapState after) {
        if (lines.entry().command() instanceof MapCommand.Write write) {
            if (lines.entry().result() instanceof MapResult.Written written) {
                addMade(lines, write, written.version(), before, after);
            } else if (lines.entry().result() instanceof MapResult refusal) {
                addRefused(lines, write, refusal);
            }
        } else if (after.entries().size() < before.entries().size()) {
            after.changedSince(before)
                    .map(Set::stream)
                    .orElseGet(() -> before.entries().keySet().stream())
                    .filter(key -> !after.entries().containsKey(key))
                    .limit(CHANGES_SHOWN)
                    .forEach(key -> lines.add(null, () -> Words.of(key) + " ends with its lifetime or its owner"));
        }
    }

    private static void addMade(
            final EntryLines lines,
            final MapCommand.Write write,
            final Place version,
            final MapState before,
            final MapState after) {
        final List<Change> changes = write.changes();
        final List<Message> messages = write.extras().messages();
        final int parts = changes.size() + messages.size();
        final Fence fence = write.fence();
        final Supplier<String> how =
                () -> ", version " + version + under(fence) + (parts > 1 ? ", in a transaction" : "");
        for (final Change change : changes.subList(0, Math.min(changes.size(), CHANGES_SHOWN))) {
            final Supplier<String> what = describe(change);
            final Supplier<String> old = entryOf(before.entries().get(change.key()));
            final Supplier<String> outcome = switch (change.action()) {
                case CHECK, TOUCH, REMOVE_PREFIX -> () -> "";
                case ADD -> {
                    final Supplier<String> sum = entryOf(after.entries().get(change.key()));
                    yield () -> " (now " + sum.get() + ")";
                }
                case PUT, PUT_KEEPING_LIFETIME, REMOVE -> () -> " (was " + old.get() + ")";
            };
            lines.add(() -> what.get() + outcome.get() + how.get());
        }
        if (changes.size() > CHANGES_SHOWN) {
            final int more = changes.size() - CHANGES_SHOWN;
            lines.add(() -> "makes " + more + " more changes" + how.get());
        }
        for (final Message message : messages) {
            final Supplier<String> value = Words.later(message.value());
            final String recipient = (message.kind() == Message.Kind.JOB ? "queue " : "topic ") + message.recipient();
            lines.add(() -> "sends " + value.get() + " to " + recipient + how.get());
        }
    }

    private static void addRefused(final EntryLines lines, final MapCommand.Write write, final MapResult refusal) {
        final List<Change> changes = write.changes();
        final int blamed = refusal instanceof MapResult.Unmet unmet ? unmet.change() : 0;
        final Supplier<String> what =
                blamed >= 0 && blamed < changes.size() ? describe(changes.get(blamed)) : () -> "writes";
        final Supplier<String> why = switch (refusal) {
            case MapResult.Unmet unmet -> {
                final Supplier<String> current = entryOf(unmet.current());
                yield () -> "the entry is " + current.get();
            }
            case MapResult.Stale stale -> () -> "the fence has seen the later token " + stale.latest();
            case MapResult.RangeChanged _ -> () -> "a range that it has read has changed";
            case MapResult.Full _ -> () -> "the map is full";
            case MapResult.Written _, MapResult.Ticked _ ->
                throw new IllegalArgumentException("no refusal: " + refusal);
        };
        final Fence fence = write.fence();
        final String whole = changes.size() + write.extras().messages().size() > 1 ? ", in a transaction" : "";
        lines.add(() -> "REFUSED: " + what.get() + under(fence) + whole + ", but " + why.get());
    }

    private static Supplier<String> describe(final Change change) {
        final Bytes key = change.key();
        final Change.Action action = change.action();
        final Condition condition = change.condition();
        final Supplier<String> value = change.value() == null ? () -> "" : Words.later(change.value());
        return () -> switch (action) {
                    case PUT, PUT_KEEPING_LIFETIME -> "puts " + Words.of(key) + " = " + value.get();
                    case ADD -> "adds " + value.get() + " to " + Words.of(key);
                    case REMOVE -> "removes " + Words.of(key);
                    case REMOVE_PREFIX -> "removes all keys that begin with " + Words.of(key);
                    case TOUCH -> "renews " + Words.of(key);
                    case CHECK -> "checks " + Words.of(key);
                }
                + switch (condition.kind()) {
                    case ANY -> "";
                    case ABSENT -> " if it is absent";
                    case PRESENT -> " if it is present";
                    case VERSION, OWN_VERSION -> " if it has version " + condition.version();
                };
    }

    private static Supplier<String> entryOf(final Stored stored) {
        if (stored == null) {
            return () -> "absent";
        }
        final Supplier<String> value = Words.later(stored.value());
        final Place version = stored.version();
        return () -> value.get() + " of version " + version;
    }

    private static String under(final Fence fence) {
        return fence == null ? "" : ", fence " + Words.text(fence.text()) + " with token " + fence.token();
    }
}
