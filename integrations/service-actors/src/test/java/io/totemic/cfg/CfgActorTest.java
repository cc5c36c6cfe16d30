/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.cfg;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.cfg.core.ShutdownAnswer;
import io.totemic.cfg.core.ShutdownKind;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.ManualTime;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.apache.pekko.actor.typed.ActorRef;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Which clients the vote notifies, and of what. */
class CfgActorTest {

    private final ActorTestKit kit = ActorTestKit.create(ManualTime.config());
    private final AtomicInteger ends = new AtomicInteger();
    private final ActorRef<Cfg.Command> cfg = kit.spawn(CfgActor.create(ends::incrementAndGet));
    private final TestProbe<Cfg.Notification> asker = kit.createTestProbe();
    private final TestProbe<Cfg.Notification> voter = kit.createTestProbe();

    @AfterEach
    void stop() {
        kit.shutdownTestKit();
    }

    @Test
    void shouldEndTheNodeWhenTheOthersAgree() {
        cfg.tell(new Cfg.Track(voter.getRef()));
        cfg.tell(new Cfg.TryShutdown(asker.getRef(), ShutdownKind.REQUEST));
        voter.expectMessage(new Cfg.Asked(ShutdownKind.REQUEST, false));
        assertThat(ends).hasValue(0);

        cfg.tell(new Cfg.GiveOpinion(voter.getRef(), true));

        voter.expectMessage(new Cfg.OpinionTaken(true));
        asker.expectMessage(new Cfg.Answered(ShutdownAnswer.SHUTTING_DOWN));
        cfg.tell(new Cfg.GiveOpinion(voter.getRef(), true));
        voter.expectMessage(new Cfg.OpinionTaken(false));
        assertThat(ends).hasValue(1);
    }

    @Test
    void shouldNotWaitForeverForAnAnswer() {
        cfg.tell(new Cfg.Track(voter.getRef()));
        cfg.tell(new Cfg.TryShutdown(asker.getRef(), ShutdownKind.REQUEST));
        voter.expectMessage(new Cfg.Asked(ShutdownKind.REQUEST, false));

        ManualTime.get(kit.system()).timePasses(Duration.ofSeconds(5));

        voter.expectMessage(new Cfg.Asked(ShutdownKind.REQUEST, true));
        asker.expectMessage(new Cfg.Answered(ShutdownAnswer.REFUSED));
        assertThat(ends).hasValue(0);
    }

    @Test
    void shouldTakeTheEndOfAVoterForItsConsent() {
        cfg.tell(new Cfg.Track(voter.getRef()));
        cfg.tell(new Cfg.TryShutdown(asker.getRef(), ShutdownKind.REQUEST));
        voter.expectMessage(new Cfg.Asked(ShutdownKind.REQUEST, false));

        voter.stop();

        asker.expectMessage(new Cfg.Answered(ShutdownAnswer.SHUTTING_DOWN));
    }
}
