/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.spi;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.totemic.replicated.StateKind;
import io.totemic.storage.RecordFiles;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The types on the class path. A jar names its own in {@code reference.conf}, which Pekko requires every packed
 * application to merge; service files often get lost there.
 */
public final class StateTypes {

    private static final String WHOLE =
            "a node needs all of io.totemic:totemic-bootstrap, and a shaded jar must merge the files reference.conf";

    /** State machines have an engine but no descriptor, since only their application can read them. */
    private static final List<Object> REGISTERED = load();

    public static final List<StateType> ALL = registered(StateType.class).toList();

    /** The kind of an application's own state machine, which may have any group. */
    public static final StateKind MACHINES = new StateKind("machine", "state machine", "");

    /** The longest prefix comes first. */
    private static final List<Map.Entry<StateKind, StateType>> KINDS = ALL.stream()
            .flatMap(type -> Stream.concat(Stream.of(type.kind()), type.otherKinds().stream())
                    .map(kind -> Map.entry(kind, type)))
            .sorted(Comparator.comparingInt(entry -> -entry.getKey().prefix().length()))
            .toList();

    private StateTypes() {}

    private static List<Object> load() {
        final ClassLoader loader = StateTypes.class.getClassLoader();
        final Config reference = ConfigFactory.defaultReferenceUnresolved(loader);
        final List<Object> types = new ArrayList<>();
        for (final Object name :
                new TreeMap<>(reference.getObject("totemic-types").unwrapped()).values()) {
            try {
                types.add(loader.loadClass(name.toString()).getConstructor().newInstance());
            } catch (final ReflectiveOperationException e) {
                throw new LinkageError(name + " is missing: " + WHOLE, e);
            }
        }
        return List.copyOf(types);
    }

    static <T> Stream<T> registered(final Class<T> type) {
        return REGISTERED.stream().filter(type::isInstance).map(type::cast);
    }

    static <E> E engine(final Class<E> type) {
        return registered(type)
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("no jar has a " + type.getSimpleName() + ": " + WHOLE));
    }

    private static Optional<Map.Entry<StateKind, StateType>> find(final String group) {
        return KINDS.stream()
                .filter(entry -> group.startsWith(entry.getKey().prefix()))
                .findFirst();
    }

    /** The type that this group belongs to. */
    public static Optional<StateType> of(final String group) {
        return find(group).map(Map.Entry::getValue);
    }

    /** The same, if a keeper can hold the group. */
    public static Optional<StateType> ofKept(final String group) {
        return of(group).filter(type -> group.startsWith(type.kind().prefix()));
    }

    /** Whether the state file with this name may be one that a keeper can hold. */
    public static boolean mayBeKept(final String fileName) {
        return ALL.stream()
                .anyMatch(type ->
                        RecordFiles.mayHaveTitleWith(fileName, type.kind().prefix()));
    }

    public static StateKind kindOf(final String group) {
        return find(group).map(Map.Entry::getKey).orElse(MACHINES);
    }

    public static boolean isDefault(final String group) {
        return of(group).flatMap(StateType::defaultGroup).filter(group::equals).isPresent();
    }

    /** As its user knows the state, such as {@code election billing}. */
    public static String titleOf(final String group) {
        final StateKind kind = kindOf(group);
        return isDefault(group) ? "default " + kind.noun() : kind.noun() + " " + kind.nameOf(group);
    }
}
