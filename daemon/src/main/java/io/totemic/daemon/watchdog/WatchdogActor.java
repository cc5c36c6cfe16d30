/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.watchdog;

import io.totemic.config.ResourcesConfig;
import io.totemic.daemon.watchdog.core.ResourceWatch;
import io.totemic.ipc.linux.HostPower;
import io.totemic.log.NodeLoggers;
import io.totemic.protocol.Effects;
import java.io.IOException;
import java.time.Duration;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;
import org.slf4j.Logger;

/**
 * Asks the loops of the daemon for a sign of life, and then does what {@link ResourceWatch} decides. Only {@link Stop}
 * and a changed configuration disarm the device: if this actor or its process ends otherwise, the host is reset.
 */
final class WatchdogActor extends AbstractBehavior<WatchdogActor.Command> {
    private static final Logger WD = NodeLoggers.get("totemic.WD");
    private static final Duration LOOK_EVERY = Duration.ofMillis(ResourceWatch.LOOK_EVERY_MS);

    /** Time for the log to say why the host goes down. */
    private static final Duration BEFORE_POWER = Duration.ofSeconds(1);

    sealed interface Command {}

    /** The configuration at the start, or after a reload. */
    record Configure(ResourcesConfig config) implements Command {}

    /** The daemon is stopped in an orderly way. */
    record Stop(CompletableFuture<Done> disarmed) implements Command {}

    private record Ask() implements Command {}

    private record Answered(SortedMap<String, String> programs) implements Command {}

    private record Unanswered() implements Command {}

    private record Overdue() implements Command {}

    private record Power(HostPower power) implements Command {}

    private interface DeviceCall {
        void run() throws IOException;
    }

    private final TimerScheduler<Command> timers;
    private final WatchedHost host;
    private final LongSupplier clockMs;
    private ResourceWatch watch = new ResourceWatch();
    private final Effects<ResourceWatch.Effect> effects = new Effects<>();
    private ResourcesConfig config;
    private boolean isArmed;

    /** The last error of the device that was logged. */
    private String complaint = "";

    static Behavior<Command> create(final WatchedHost host, final ResourcesConfig config, final LongSupplier clockMs) {
        return Behaviors.setup(
                context -> Behaviors.withTimers(timers -> new WatchdogActor(context, timers, host, config, clockMs)));
    }

    private WatchdogActor(
            final ActorContext<Command> context,
            final TimerScheduler<Command> timers,
            final WatchedHost host,
            final ResourcesConfig config,
            final LongSupplier clockMs) {
        super(context);
        this.timers = timers;
        this.host = host;
        this.config = config;
        this.clockMs = clockMs;
        context.getSelf().tell(new Ask());
    }

    @Override
    public Receive<Command> createReceive() {
        return newReceiveBuilder()
                .onMessage(Ask.class, ask -> onAsk())
                .onMessage(Answered.class, this::onAnswered)
                .onMessage(Unanswered.class, unanswered -> askAgain())
                .onMessage(Overdue.class, overdue -> onOverdue())
                .onMessage(Power.class, this::onPower)
                .onMessage(Configure.class, this::onConfigure)
                .onMessage(Stop.class, this::onStop)
                .build();
    }

    private Behavior<Command> onAsk() {
        arm();
        if (!timers.isTimerActive(new Overdue())) {
            timers.startSingleTimer(
                    new Overdue(), Duration.ofSeconds(config.timeoutSeconds()).dividedBy(2));
        }
        getContext()
                .pipeToSelf(
                        host.askLoops(),
                        (programs, failure) -> failure == null ? new Answered(programs) : new Unanswered());
        return this;
    }

    private Behavior<Command> onAnswered(final Answered answer) {
        timers.cancel(new Overdue());
        if (config.isOn()) {
            watch.onLook(clockMs.getAsLong(), config.limits(), host::read, answer.programs, effects);
            effects.drainTo(this::apply);
        }
        return askAgain();
    }

    private Behavior<Command> askAgain() {
        timers.startSingleTimer(new Ask(), LOOK_EVERY);
        return this;
    }

    private Behavior<Command> onOverdue() {
        if (isArmed) {
            WD.error("The ring loop or the loop of the clients does not answer, so the watchdog is not fed");
        }
        return this;
    }

    private void apply(final ResourceWatch.Effect effect) {
        if (effect instanceof ResourceWatch.Measured measurement) {
            host.publish(measurement);
        } else if (effect instanceof ResourceWatch.Failed failure) {
            recover(failure);
        } else if (isArmed) {
            use(host::feed);
        }
    }

    /** Waits for no answer and no verdict, or a daemon that is sick from its start would never be reset. */
    private void arm() {
        if (!isArmed) {
            config.device().ifPresent(device -> use(() -> arm(device)));
        }
    }

    private void arm(final String device) throws IOException {
        final int seconds = host.arm(device, config.timeoutSeconds());
        isArmed = true;
        if (seconds == config.timeoutSeconds()) {
            WD.info("Watchdog {} is armed; it resets this host if it is not fed for {} s", device, seconds);
        } else {
            WD.warn(
                    "Watchdog {} is armed, but its timeout is {} instead of {} s",
                    device,
                    seconds == 0 ? "unknown" : seconds + " s",
                    config.timeoutSeconds());
        }
        if (!host.staysArmedAfterCrash()) {
            WD.warn(
                    "Watchdog {} does not reset this host if the daemon crashes or is killed, because its driver has"
                            + " no magic close. Use another device, such as that of softdog, or load the driver with"
                            + " nowayout=1",
                    device);
        }
    }

    /** Logs each error once. The next look tries again, because the module of the device may be loaded later. */
    private void use(final DeviceCall call) {
        try {
            call.run();
            complaint = "";
        } catch (final IOException refused) {
            if (!complaint.equals(refused.getMessage())) {
                complaint = refused.getMessage();
                WD.error(
                        "Watchdog {} cannot be used: {}. Load its module, see that no other program such as sbd or"
                                + " systemd has it open, or set resources.watchdog_device to off",
                        config.device().orElseThrow(),
                        complaint);
            }
        }
    }

    private void recover(final ResourceWatch.Failed failure) {
        final String consequence = switch (failure.recovery()) {
            case NONE -> "Its recovery asks for no action of the daemon";
            case WATCHDOG ->
                isArmed ? "The watchdog is no longer fed, and will reset this host" : "No watchdog is armed";
            case REBOOT -> schedule(HostPower.RESTART, "This host is restarted now");
            case SHUTDOWN -> schedule(HostPower.OFF, "This host is switched off now");
        };
        WD.error("Resource {} has failed: {}. {}", failure.name(), failure.reason(), consequence);
    }

    private String schedule(final HostPower power, final String announcement) {
        if (!timers.isTimerActive(new Power(power))) {
            timers.startSingleTimer(new Power(power), BEFORE_POWER);
        }
        return announcement;
    }

    private Behavior<Command> onPower(final Power power) {
        try {
            host.power(power.power);
        } catch (final IOException refused) {
            WD.error("The host cannot be restarted or switched off: {}. That needs root", refused.getMessage());
        }
        return this;
    }

    private Behavior<Command> onConfigure(final Configure next) {
        final boolean isDeviceChanged = !next.config.device().equals(config.device())
                || next.config.timeoutSeconds() != config.timeoutSeconds();
        config = next.config;
        if (isDeviceChanged) {
            disarm();
            arm();
        }
        if (!config.isOn()) {
            watch = new ResourceWatch();
        }
        return this;
    }

    private Behavior<Command> onStop(final Stop stop) {
        disarm();
        stop.disarmed.complete(Done.getInstance());
        return Behaviors.stopped();
    }

    private void disarm() {
        if (isArmed) {
            host.disarm();
            isArmed = false;
            WD.info("The watchdog is disarmed");
        }
    }
}
