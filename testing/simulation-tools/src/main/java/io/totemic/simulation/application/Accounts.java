/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.application;

import io.totemic.UnsendableMessageException;
import io.totemic.map.Entry;
import io.totemic.map.MapSettings;
import io.totemic.map.ReplicatedMap;
import io.totemic.map.SharedMap;
import io.totemic.protocol.NodeId;
import io.totemic.simulation.application.Edition.Field;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Releases add and drop the fields of one account, which all instances rewrite. No counter may lose a confirmed
 * increment, unless a release has dropped its field on purpose.
 */
final class Accounts {

    private static final String MAP = "accounts";
    private static final String KEY = "anna";
    private static final int WRITES_IN = 8;

    private final class Clerk<A> {
        private final NodeInstance instance;
        private final Edition<A> edition;
        private final SharedMap<String, A> map;
        private boolean isWriting;

        private Clerk(final NodeInstance instance, final Edition<A> edition) {
            this.instance = instance;
            this.edition = edition;
            map = ReplicatedMap.open(
                    instance.totemic(), instance.spell(MAP), MapSettings.of(String.class, edition.type()));
        }

        private void step() {
            if (isWriting || random.nextInt(WRITES_IN) > 0) {
                return;
            }
            isWriting = true;
            final Field field =
                    edition.fields().get(random.nextInt(edition.fields().size()));
            final Map<Field, Long> before = new EnumMap<>(confirmed);
            instance.await(
                    (random.nextBoolean() ? byFunction(field) : byVersion(field))
                            .exceptionallyCompose(this::unlessRefused),
                    written -> {
                        isWriting = false;
                        written.ifPresent(account -> {
                            check(instance.toString(), edition.counters().apply(account), before);
                            confirmed.merge(field, 1L, Long::sum);
                            stage.findings().count("confirmed increments of fields");
                        });
                    },
                    reason -> isWriting = false);
        }

        private CompletionStage<Optional<A>> byFunction(final Field field) {
            return map.update(KEY, found -> edition.increase(found.orElseGet(edition::blank), field))
                    .thenApply(entry -> Optional.of(entry.value()));
        }

        private CompletionStage<Optional<A>> byVersion(final Field field) {
            return map.get(KEY).thenCompose(found -> {
                if (found.isEmpty()) {
                    return CompletableFuture.completedFuture(Optional.empty());
                }
                final A next = edition.increase(found.get().value(), field);
                return map.replace(KEY, found.get().version(), next).thenApply(made -> made.map(any -> next));
            });
        }

        /** To the second edition, an account of the third looks as if a field had been renamed. */
        private CompletionStage<Optional<A>> unlessRefused(final Throwable failure) {
            if (hasDroppedOrders
                    && edition.equals(Edition.SECOND)
                    && failure.getCause() instanceof UnsendableMessageException) {
                instance.soon(() -> stage.findings().count("rewrites refused"));
                return CompletableFuture.completedFuture(Optional.empty());
            }
            return CompletableFuture.failedFuture(failure);
        }
    }

    private final Stage stage;
    private final SplittableRandom random;
    private final Map<NodeId, Edition<?>> installed = new TreeMap<>();
    private final Map<NodeInstance, Clerk<?>> clerks = new LinkedHashMap<>();
    private final Map<Field, Long> confirmed = new EnumMap<>(Field.class);
    private Edition<?> deployed = Edition.FIRST;
    private boolean hasDroppedOrders;

    Accounts(final Stage stage) {
        this.stage = stage;
        random = new SplittableRandom(stage.cluster().seed());
    }

    /** Draws the edition of the next deploy. */
    Edition<?> drawEdition() {
        deployed = Edition.ALL.get(random.nextInt(Edition.ALL.size()));
        return deployed;
    }

    /** The next instance on this host runs the edition that is being deployed. */
    void install(final NodeId host) {
        installed.put(host, deployed);
        hasDroppedOrders |= deployed.equals(Edition.THIRD);
    }

    void step(final Iterable<NodeInstance> instances) {
        clerks.keySet().removeIf(instance -> !instance.isAlive());
        for (final NodeInstance instance : instances) {
            clerks.computeIfAbsent(
                            instance,
                            fresh -> new Clerk<>(
                                    fresh,
                                    installed.getOrDefault(fresh.totemic().self(), Edition.FIRST)))
                    .step();
        }
    }

    /** A client reads the fields of all editions. */
    void audit() {
        final Map<Field, Long> before = new EnumMap<>(confirmed);
        final var client = stage.cluster().client().totemic();
        final Optional<Entry<Edition.Whole>> found = stage.resultOf(
                client.map(MAP, String.class, Edition.Whole.class).get(KEY));
        stage.findings().check(found.isPresent() || before.isEmpty(), () -> "Fields: the account is gone");
        found.ifPresent(entry -> check("the auditor", Edition.countersOf(entry.value()), before));
        stage.resultOf(client.closeAsync());
    }

    private void check(final String reader, final Map<Field, Long> seen, final Map<Field, Long> least) {
        least.forEach((field, increments) -> stage.findings()
                .check(
                        seen.getOrDefault(field, increments) >= increments
                                || (field == Field.ORDERS && hasDroppedOrders),
                        () -> "Fields: " + reader + " finds " + field + " at " + seen.get(field) + " after "
                                + increments + " confirmed increments"));
    }
}
