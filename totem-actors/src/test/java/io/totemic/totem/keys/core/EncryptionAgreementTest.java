/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.totem.keys.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.protocol.Effects;
import io.totemic.protocol.KeyStatus.MemberKeys;
import io.totemic.protocol.Level;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.protocol.RegularConfiguration;
import io.totemic.protocol.RingId;
import io.totemic.protocol.message.KeyState;
import io.totemic.totem.keys.core.KeyMessage.Offered;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Node 1 turns encryption on; the test plays node 2. */
final class EncryptionAgreementTest {

    private static final NodeId ONE = NodeId.of(1);
    private static final NodeId TWO = NodeId.of(2);
    private static final NodeSet BOTH = NodeSet.of(ONE, TWO);
    private static final int KEY = 0xaa;
    private static final KeyMessage WANTED = new Offered(KEY, 1, true);
    private static final KeyMessage SEALING =
            new KeyMessage.Told(new MemberKeys(new KeyState(1, KEY, 0), List.of(KEY)));

    private final EncryptionAgreement agreement = new EncryptionAgreement(ONE, BOTH);
    private final Effects<KeyEffect> out = new Effects<>();
    private final List<KeyEffect> seen = new ArrayList<>();
    private KeyCore core = agreement;

    /** Delivers what node 1 has submitted. */
    private void settle() {
        while (!out.isEmpty()) {
            core = core.next();
            final List<KeyEffect> effects = List.copyOf(out.asList());
            out.clear();
            seen.addAll(effects);
            for (final KeyEffect effect : effects) {
                if (effect instanceof KeyEffect.Submit submit) {
                    core = core.next();
                    core.onMessage(ONE, submit.message(), out);
                }
            }
        }
    }

    private void form(final byte[] ofTwo) {
        core.onRing(new RegularConfiguration(new RingId(ONE, 4), BOTH, BOTH, Level.CURRENT), out);
        final KeyEffect.Contribute own =
                (KeyEffect.Contribute) out.asList().get(out.asList().size() - 1);
        core.onSynchronised(new TreeMap<>(Map.of(ONE, own.contribution(), TWO, ofTwo)), out);
        settle();
    }

    private void offer(final boolean isWanted) {
        agreement.onOffer(KEY, 1, isWanted, out);
        settle();
    }

    private void twoSays(final KeyMessage message) {
        core.onMessage(TWO, KeyCodec.encode(message), out);
        settle();
    }

    @Test
    void shouldAcceptThenSealThenRefuse() {
        form(new byte[0]);
        offer(false);
        twoSays(new Offered(KEY, 1, false));
        assertThat(seen).contains(new KeyEffect.Invite(NodeSet.of(TWO), KEY));
        offer(true);
        assertThat(core.status().isEncrypted()).isFalse();

        twoSays(WANTED);
        assertThat(seen)
                .contains(new KeyEffect.Activate(KEY), new KeyEffect.Store(new KeyState(1, KEY, 0)))
                .doesNotContain(new KeyEffect.RefuseUnencrypted());

        twoSays(SEALING);
        assertThat(seen).containsOnlyOnce(new KeyEffect.RefuseUnencrypted());
    }

    @Test
    void shouldNotSealWhileAMemberHasNoKeyOrAnotherKeyOrCipher() {
        form(new byte[0]);
        offer(true);
        twoSays(new Offered(0xbb, 1, true));
        twoSays(new Offered(KEY, 2, true));

        assertThat(core.status().isEncrypted()).isFalse();
    }

    @Test
    void shouldNotSealWhileARingIsFormedAndGoOnWithTheNext() {
        form(new byte[0]);
        offer(true);
        core.onSuspended();
        twoSays(WANTED);
        assertThat(core.status().isEncrypted()).isFalse();

        form(KeyCodec.encode(SEALING));

        assertThat(seen).containsSubsequence(new KeyEffect.Activate(KEY), new KeyEffect.RefuseUnencrypted());
    }

    @Test
    void shouldFollowOnlyAPeerThatSealsWithTheOfferedKey() {
        offer(false);
        form(KeyCodec.encode(new Offered(KEY, 1, false)));
        seen.clear();
        core.onPeerReported(NodeId.of(3), KeyState.NONE, out);
        assertThat(out.isEmpty()).isTrue();

        core.onPeerReported(NodeId.of(3), new KeyState(0, KEY, 0), out);
        twoSays(WANTED);

        assertThat(core.status().isEncrypted()).isTrue();
    }

    @Test
    void shouldNotSealWithAKeyThatWasWithdrawn() {
        form(new byte[0]);
        offer(true);
        agreement.onWithdraw(out);
        twoSays(WANTED);

        assertThat(core.status().isEncrypted()).isFalse();
    }
}
