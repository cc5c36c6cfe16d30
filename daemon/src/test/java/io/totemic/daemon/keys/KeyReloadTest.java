/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.keys;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.totemic.Keys;
import io.totemic.config.ClusterConfig;
import io.totemic.config.ProtectionConfig;
import io.totemic.daemon.process.StartFailure;
import io.totemic.protocol.KeyStatus;
import io.totemic.protocol.NodeSet;
import io.totemic.protocol.crypto.ClusterKey;
import io.totemic.protocol.crypto.KeyChange;
import io.totemic.protocol.message.KeyState;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;

class KeyReloadTest {

    /** The keys of a node that is alone. */
    private static final class LoneKeys implements Keys {
        private final List<Integer> live = new ArrayList<>();
        private int active;
        private int retired;
        private int interruptions;

        private LoneKeys(final ClusterKey key) {
            live.add(key.keyId());
            active = key.keyId();
        }

        @Override
        public CompletionStage<KeyStatus> status() {
            return CompletableFuture.completedFuture(
                    new KeyStatus(true, new KeyState(0, active, retired), live, List.of()));
        }

        @Override
        public CompletionStage<KeyChange> load(final ClusterKey key) {
            if (key.keyId() == retired || live.size() == 2) {
                return CompletableFuture.completedFuture(new KeyChange.Refused("was retired"));
            }
            live.add(key.keyId());
            return made();
        }

        @Override
        public CompletionStage<KeyChange> activate(final int keyId) {
            if (interruptions-- > 0) {
                return CompletableFuture.completedFuture(new KeyChange.TryAgain("a configuration is being formed"));
            }
            active = keyId;
            return made();
        }

        @Override
        public CompletionStage<KeyChange> retire(final int keyId) {
            live.remove(/* element */ (Integer) keyId);
            retired = keyId;
            return made();
        }

        private static CompletionStage<KeyChange> made() {
            return CompletableFuture.completedFuture(new KeyChange.Made(KeyState.NONE, NodeSet.EMPTY));
        }
    }

    private final LoneKeys keys = new LoneKeys(key('a'));
    private final KeyReload reload = new KeyReload(keys);

    private static ClusterKey key(final char letter) {
        return protection(letter).key().load();
    }

    private static ProtectionConfig protection(final char letter) {
        return ClusterConfig.fromText("""
                totem {
                    version: 2
                    key: %s
                }
                nodelist {
                    node {
                        nodeid: 1
                        ring0_addr: 127.0.0.1
                    }
                }
                """.formatted(String.valueOf(letter).repeat(128)))
                .protection();
    }

    @Test
    void shouldKeepTheKeyThatIsInTheFile() throws StartFailure {
        assertThat(reload.load(protection('a'))).isEqualTo(ClusterKey.idText(key('a').keyId()));
        reload.activate();

        assertThat(keys.live).containsExactly(key('a').keyId());
    }

    @Test
    void shouldAcceptBothKeysUntilTheReloadIsMade() throws StartFailure {
        reload.load(protection('b'));
        assertThat(keys.live).hasSize(2);
        assertThat(keys.active).isEqualTo(key('a').keyId());

        keys.interruptions = 1;
        reload.activate();
        assertThat(keys.active).isEqualTo(key('b').keyId());
        assertThat(keys.live).containsExactly(key('b').keyId());
    }

    /** The reload with key b was refused by another node. */
    @Test
    void shouldReplaceAKeyThatNeverCameIntoUse() throws StartFailure {
        reload.load(protection('b'));
        reload.load(protection('c'));

        assertThat(keys.live).containsExactly(key('a').keyId(), key('c').keyId());
    }

    @Test
    void shouldRefuseAKeyThatTheNodeCannotAccept() {
        keys.retired = key('b').keyId();

        assertThatThrownBy(() -> reload.load(protection('b')))
                .isInstanceOf(StartFailure.class)
                .hasMessage("totem.key: was retired");
    }
}
