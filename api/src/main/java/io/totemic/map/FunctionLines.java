/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.map;

import io.totemic.annotation.InternalApi;
import io.totemic.map.data.Bytes;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * The lines of one map on one node or client. An update waits in the line of its key. A transaction joins a line that
 * writes a key which it has read. Until it has run once, it has a line of its own. Not thread-safe.
 */
@InternalApi
public final class FunctionLines {

    /** Updates and transactions share no round, because the version that an update returns must be that of its key. */
    private record Name(Bytes key, FunctionCall.Kind kind, boolean isOfUpdates) {}

    private final Function<FunctionLine, FunctionLine.Port> ports;
    private final Map<FunctionLine, List<Name>> all = new LinkedHashMap<>();
    private final Map<Name, FunctionLine> byName = new HashMap<>();
    private final Map<FunctionCall<?>, FunctionLine> byFunction = new HashMap<>();

    /** {@code ports} connects a new line. */
    public FunctionLines(final Function<FunctionLine, FunctionLine.Port> ports) {
        this.ports = ports;
    }

    /** {@code key} is that of an update. */
    public void add(final FunctionCall<?> function, final Optional<EncodedKey> key) {
        final Optional<Workspace> rehearsal = function.lastRun().filter(Workspace::hasChanges);
        final Optional<FunctionLine> waiting = key.isPresent()
                ? key.map(known -> byName.get(new Name(known.bytes(), function.kind(), true)))
                : rehearsal.flatMap(run -> writerOf(run.readKeys(), function.kind()));
        enter(function, waiting.orElseGet(() -> {
            final Collection<Bytes> keys = key.<Collection<Bytes>>map(known -> List.of(known.bytes()))
                    .or(() -> rehearsal.map(Workspace::changedKeys))
                    .orElse(List.of());
            final FunctionLine line = new FunctionLine(this, key, function.kind(), keys.isEmpty(), ports);
            register(line, keys);
            return line;
        }));
    }

    void enter(final FunctionCall<?> function, final FunctionLine line) {
        byFunction.put(function, line);
        line.add(function);
    }

    /** From now on, the line is found at these keys, unless another is there. */
    void register(final FunctionLine line, final Collection<Bytes> keys) {
        unregister(line);
        final List<Name> names = new ArrayList<>();
        if (line.kind != FunctionCall.Kind.NESTED) {
            for (final Bytes key : keys) {
                final Name name = new Name(key, line.kind, line.key().isPresent());
                if (byName.putIfAbsent(name, line) == null) {
                    names.add(name);
                }
            }
        }
        all.put(line, names);
    }

    void unregister(final FunctionLine line) {
        Objects.requireNonNullElse(all.remove(line), List.<Name>of()).forEach(byName::remove);
    }

    /** A line of transactions that writes one of these keys. */
    Optional<FunctionLine> writerOf(final Set<Bytes> keys, final FunctionCall.Kind kind) {
        return keys.stream()
                .map(key -> byName.get(new Name(key, kind, false)))
                .filter(Objects::nonNull)
                .findFirst();
    }

    void onAnswered(final FunctionCall<?> function) {
        byFunction.remove(function);
    }

    /** Empty once the function has its answer. */
    public Optional<FunctionLine> lineOf(final FunctionCall<?> function) {
        return Optional.ofNullable(byFunction.get(function));
    }

    /** See {@link FunctionLine#end}. */
    public void end(final String why) {
        List.copyOf(all.keySet()).forEach(line -> line.end(why));
    }

    public boolean isIdle() {
        return all.isEmpty();
    }
}
