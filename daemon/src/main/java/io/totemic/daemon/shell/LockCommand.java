/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.shell;

import io.totemic.async.Deadline;
import io.totemic.client.ClientBuilder;
import io.totemic.client.TotemicClient;
import io.totemic.daemon.process.DurationConverter;
import io.totemic.daemon.process.ExitStatus;
import io.totemic.daemon.supervise.Guard;
import io.totemic.lock.LockTable;
import io.totemic.lock.LockTable.Mode;
import io.totemic.lock.Locks;
import io.totemic.lock.ThreadLocks;
import io.totemic.protocol.Shown;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Like flock(1), with a lock of the cluster. */
@Command(
        name = "lock",
        mixinStandardHelpOptions = true,
        showEndOfOptionsDelimiterInUsageHelp = true,
        description = {
            "Run a command under a lock of the cluster, and stop it if the lock is lost.",
            "The command finds its fencing token in $TOTEMIC_FENCING_TOKEN."
        },
        exitCodeListHeading = "%nExit status, unless it is that of the command:%n",
        exitCodeList = {
            "2:an option is wrong",
            "69:no server serves this client, the cluster cannot grant locks, or this host cannot guard a command",
            "75:others have held the lock for the whole wait",
            "76:the lock was lost, and the command was stopped"
        })
public final class LockCommand implements Callable<Integer> {
    private static final int UNAVAILABLE = 69;
    private static final int LOST = 76;
    private static final int STATUS_MAX = 255;

    @CommandLine.Spec
    private CommandLine.Model.CommandSpec specification;

    @Mixin
    private ServerOptions servers;

    @Option(
            names = {"-s", "--shared"},
            description = "Share the lock with others who give this option.")
    private boolean isShared;

    @Option(
            names = {"-w", "--timeout"},
            paramLabel = "TIME",
            converter = DurationConverter.class,
            description = "How long to wait for other holders; by default without a limit.")
    private Duration timeout;

    @Option(
            names = {"-n", "--nonblock"},
            description = "Do not wait for other holders.")
    private boolean isImmediate;

    @Option(
            names = {"-E", "--conflict-exit-code"},
            paramLabel = "N",
            defaultValue = "75",
            description = "Exit status if others hold the lock; by default ${DEFAULT-VALUE}.")
    private int conflictStatus;

    @Option(
            names = "--grace",
            paramLabel = "TIME",
            defaultValue = "10s",
            converter = DurationConverter.class,
            description = "Time for processes that the command leaves behind to end; by default ${DEFAULT-VALUE}.")
    private Duration grace;

    @Option(
            names = "--at-least",
            paramLabel = "TIME",
            converter = DurationConverter.class,
            description = "Keep the lock for this time even if the command ends earlier, so that other hosts skip"
                    + " the job. Implies -n, unless -w is given.")
    private Duration atLeast;

    @Parameters(index = "0", paramLabel = "NAME", description = "The key of the lock, with its prefix if it has one.")
    private String name;

    @Parameters(index = "1..*", arity = "1..*", paramLabel = "COMMAND", description = "The program and its arguments.")
    private List<String> command;

    @Override
    public Integer call() throws IOException, InterruptedException {
        try {
            check();
            return runWith(servers.builder(specification.commandLine(), command.size()));
        } catch (final IllegalArgumentException wrong) {
            return fail(ExitStatus.USAGE, wrong.getMessage());
        } catch (final IllegalStateException unserved) {
            return fail(UNAVAILABLE, unserved.getMessage());
        } catch (final ExecutionException refused) {
            return fail(UNAVAILABLE, refused.getCause().getMessage());
        }
    }

    private void check() {
        final List<String> words = specification.commandLine().getParseResult().originalArgs();
        // Otherwise an option of the command, such as -s, could be taken for one of ours.
        if (!words.contains("--") || words.indexOf("--") >= words.size() - command.size()) {
            throw new IllegalArgumentException("write -- before the command");
        }
        if (isImmediate && timeout != null) {
            throw new IllegalArgumentException("give either --nonblock or --timeout");
        }
        if (conflictStatus < 0 || conflictStatus > STATUS_MAX) {
            throw new IllegalArgumentException("--conflict-exit-code is " + conflictStatus + ", must be 0..255");
        }
        ThreadLocks.check(name, timeout);
    }

    private int runWith(final ClientBuilder builder) throws IOException, InterruptedException, ExecutionException {
        // These take long to start, so they come before the lease.
        final Guard guard = Guard.start("lock");
        final LockedRun run = new LockedRun(guard, command);
        try (TotemicClient client = builder.connect()) {
            // A signal during the wait withdraws the request, which would otherwise delay those behind it.
            Runtime.getRuntime().addShutdownHook(new Thread(client::close, "totemic-signal"));
            final Locks.Attempt result = client.acquire(name, isShared ? Mode.SHARED : Mode.EXCLUSIVE, patience())
                    .toCompletableFuture()
                    .get();
            if (result instanceof Locks.NotHeld refusal) {
                return refusal.reason() == LockTable.Reason.BUSY
                        ? conflictStatus
                        : fail(UNAVAILABLE, "lock " + name + " cannot be granted: " + refusal.explanation());
            }

            final Locks.Held lock = (Locks.Held) result;
            final Deadline earliestEnd = Deadline.after(Objects.requireNonNullElse(atLeast, Duration.ZERO));
            final OptionalInt status = run.run(lock, grace);
            if (!run.isGone()) {
                return fail(LOST, "lock " + name + " was lost, and a process of the command cannot be killed");
            }
            if (status.isPresent()) {
                run.linger(earliestEnd);
            }
            lock.close();
            return status.orElseGet(() -> fail(
                    LOST,
                    "lock " + name + " was lost, so the command was stopped"
                            + lock.trouble().map(why -> ": " + why).orElse("")));
        } finally {
            guard.end();
        }
    }

    /** Null for no limit. With {@code --at-least}, a host that waited for the lock would run the job again. */
    private Duration patience() {
        return isImmediate || (atLeast != null && timeout == null) ? Duration.ZERO : timeout;
    }

    private int fail(final int status, final String why) {
        specification.commandLine().getErr().println("totemic lock: " + Shown.text(why));
        return status;
    }
}
