/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.watchdog;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.totemic.config.ResourcesConfig;
import io.totemic.daemon.watchdog.core.ResourceWatch;
import io.totemic.ipc.linux.HostPower;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalDouble;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.Done;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.ManualTime;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

@Tag("full")
final class WatchdogActorTest {
    private static final String DEVICE = "watchdog_device: /dev/of-the-test\n";

    private final ActorTestKit kit = ActorTestKit.create(ManualTime.config());
    private final ManualTime time = ManualTime.get(kit.system());
    private final FakeHost host = new FakeHost();
    private ActorRef<WatchdogActor.Command> actor;
    private long nowMs;

    private static final class FakeHost implements WatchedHost {
        private final List<String> calls = new ArrayList<>();
        private CompletableFuture<SortedMap<String, String>> answer =
                CompletableFuture.completedFuture(new TreeMap<>());
        private boolean hasDevice = true;
        private boolean hasMagicClose = true;
        private double load;

        @Override
        public CompletionStage<SortedMap<String, String>> askLoops() {
            return answer;
        }

        @Override
        public OptionalDouble read(final ResourcesConfig.Gauge gauge) {
            return OptionalDouble.of(load);
        }

        @Override
        public void publish(final ResourceWatch.Measured measurement) {}

        @Override
        public int arm(final String device, final int timeoutSeconds) throws IOException {
            if (!hasDevice) {
                throw new IOException("No such file or directory");
            }
            calls.add("arm " + timeoutSeconds);
            return timeoutSeconds;
        }

        @Override
        public boolean staysArmedAfterCrash() {
            return hasMagicClose;
        }

        @Override
        public void feed() {
            calls.add("feed");
        }

        @Override
        public void disarm() {
            calls.add("disarm");
        }

        @Override
        public void power(final HostPower power) {
            calls.add(power.name());
        }
    }

    @AfterEach
    void end() {
        kit.shutdownTestKit();
    }

    private static ResourcesConfig config(final String keys) {
        return ResourcesConfig.of("resources {\n" + keys + "}\n");
    }

    private static String loadLimit(final String recovery) {
        return "system {\nload_15min {\nmax: 8\npoll_period: 500\nrecovery: " + recovery + "\n}\n}\n";
    }

    private void start(final String keys) {
        actor = kit.spawn(
                WatchdogActor.create(host, config(keys), () -> nowMs),
                DispatcherSelector.fromConfig("pekko.test.calling-thread-dispatcher"));
    }

    /** What the actor does to the host in the next two seconds, without repetitions. */
    private List<String> nextCalls() {
        for (int i = 0; i < 4; i++) {
            nowMs += ResourceWatch.LOOK_EVERY_MS;
            time.timePasses(Duration.ofMillis(ResourceWatch.LOOK_EVERY_MS));
        }
        final List<String> calls = host.calls.stream().distinct().toList();
        host.calls.clear();
        return calls;
    }

    @Test
    void shouldFeedOnlyWhileTheLoopsAnswer() {
        start(DEVICE);
        assertThat(nextCalls()).containsExactly("arm 6", "feed");

        host.answer = new CompletableFuture<>();
        assertThat(nextCalls()).isEmpty();
        host.answer.complete(new TreeMap<>());
        assertThat(nextCalls()).containsExactly("feed");

        host.answer = CompletableFuture.failedFuture(new IllegalStateException("the node has failed"));
        assertThat(nextCalls()).isEmpty();
    }

    @Test
    void shouldWarnOfADeviceThatACrashStopsAndStillFeedIt() {
        final Logger log = (Logger) LoggerFactory.getLogger("totemic.WD");
        final ListAppender<ILoggingEvent> lines = new ListAppender<>();
        lines.start();
        log.addAppender(lines);
        try {
            start(DEVICE);
            assertThat(nextCalls()).containsExactly("arm 6", "feed");
            assertThat(lines.list).noneMatch(line -> line.getLevel().equals(Level.WARN));

            host.hasMagicClose = false;
            actor.tell(new WatchdogActor.Configure(config("watchdog_device: /dev/another-of-the-test\n")));

            assertThat(nextCalls()).containsExactly("disarm", "arm 6", "feed");
            assertThat(lines.list)
                    .filteredOn(line -> line.getLevel().equals(Level.WARN))
                    .extracting(ILoggingEvent::getFormattedMessage)
                    .singleElement()
                    .asString()
                    .contains("/dev/another-of-the-test does not reset this host if the daemon crashes", "nowayout");
        } finally {
            log.detachAppender(lines);
        }
    }

    @Test
    void shouldDisarmOnlyForAnOrderlyStop() {
        start(DEVICE);
        nextCalls();
        kit.stop(actor);
        assertThat(nextCalls()).isEmpty();

        start(DEVICE);
        nextCalls();
        final CompletableFuture<Done> disarmed = new CompletableFuture<>();
        actor.tell(new WatchdogActor.Stop(disarmed));
        assertThat(nextCalls()).containsExactly("disarm");
        assertThat(disarmed).isCompleted();
    }

    @Test
    void shouldArmADeviceThatAppearsLater() {
        host.hasDevice = false;
        start(DEVICE);
        assertThat(nextCalls()).isEmpty();
        host.hasDevice = true;
        assertThat(nextCalls()).containsExactly("arm 6", "feed");
    }

    @Test
    void shouldFollowAReload() {
        start(DEVICE);
        nextCalls();
        actor.tell(new WatchdogActor.Configure(config(DEVICE + "watchdog_timeout: 20\n")));
        assertThat(nextCalls()).containsExactly("disarm", "arm 20", "feed");
        actor.tell(new WatchdogActor.Configure(config("watchdog_device: off\n")));
        assertThat(nextCalls()).containsExactly("disarm");
    }

    @Test
    void shouldStayArmedAndUnfedAfterAFailure() {
        start(DEVICE + loadLimit("watchdog"));
        nextCalls();
        host.load = 9;
        assertThat(nextCalls()).isEmpty();
        actor.tell(new WatchdogActor.Configure(config(DEVICE + "watchdog_timeout: 20\n")));
        assertThat(nextCalls()).containsExactly("disarm", "arm 20");
    }

    @Test
    void shouldArmForADaemonThatIsSickFromItsStart() {
        host.load = 9;
        start(DEVICE + loadLimit("watchdog"));
        assertThat(nextCalls()).containsExactly("arm 6");
        kit.stop(actor);

        host.answer = new CompletableFuture<>();
        start(DEVICE);
        assertThat(nextCalls()).containsExactly("arm 6");
    }

    @Test
    void shouldRestartTheHostWithoutADevice() {
        start(loadLimit("reboot"));
        assertThat(nextCalls()).isEmpty();
        host.load = 9;
        assertThat(nextCalls()).containsExactly("RESTART");
    }
}
