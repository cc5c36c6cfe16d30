/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.node;

import io.totemic.Keys;
import io.totemic.config.ProtectionConfig;
import io.totemic.protocol.KeyStatus;
import io.totemic.protocol.crypto.ClusterKey;
import io.totemic.protocol.crypto.KeyChange;
import io.totemic.spi.Encryption;
import io.totemic.totem.keys.Rekeying;
import io.totemic.totem.keys.core.EncryptionAgreement;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorRef;

/** Sends requests to the protocol actor that changes keys. */
final class KeysFacade implements Keys, Encryption {

    private static final KeyChange CLEAR = new KeyChange.Refused(EncryptionAgreement.NOT_ENCRYPTED);

    private final NodeRequests requests;

    KeysFacade(final NodeRequests requests) {
        this.requests = requests;
    }

    @Override
    public CompletionStage<KeyStatus> status() {
        return ask(Rekeying.GetStatus::new, KeyStatus.CLEAR);
    }

    @Override
    public CompletionStage<KeyChange> load(final ClusterKey key) {
        Objects.requireNonNull(key, "key");
        return ask(replyTo -> new Rekeying.Load(key, replyTo), CLEAR);
    }

    @Override
    public CompletionStage<KeyChange> activate(final int keyId) {
        return ask(replyTo -> new Rekeying.Activate(keyId, replyTo), CLEAR);
    }

    @Override
    public CompletionStage<KeyChange> retire(final int keyId) {
        return ask(replyTo -> new Rekeying.Retire(keyId, replyTo), CLEAR);
    }

    @Override
    public CompletionStage<KeyChange> offer(
            final ClusterKey key, final ProtectionConfig protection, final boolean isWanted) {
        return ask(replyTo -> new Rekeying.Offer(key, protection, isWanted, replyTo), CLEAR);
    }

    @Override
    public CompletionStage<KeyChange> withdraw() {
        return ask(Rekeying.Withdraw::new, CLEAR);
    }

    private <T> CompletionStage<T> ask(final Function<ActorRef<T>, Rekeying.Command> question, final T withoutKeys) {
        return requests.protocolActors()
                .thenCompose(known -> known.keys().isEmpty()
                        ? CompletableFuture.completedFuture(withoutKeys)
                        : requests.<T>ask(
                                "totemic-keys-question",
                                (started, asker) -> started.keys().orElseThrow().tell(question.apply(asker))));
    }
}
