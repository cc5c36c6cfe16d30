/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.supervise;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * A small process that kills the command when this one ends, or stands still beyond its lease. Deadlines are times of
 * {@code /proc/uptime}, so that a pause before one is passed on cannot extend it.
 */
public record Guard(Process process, Path directory, String mark) {

    private static final String GATE = "gate";

    /**
     * Processes that have left the group are found by the mark in their environment. The script uses only options that
     * BusyBox has too.
     */
    private static final String SCRIPT = """
            trap '' HUP INT QUIT TERM
            limit=()
            while read -r "${limit[@]}" word number || { ended=$?; false; }; do
                case $word in
                    group) guarded=$number ;;
                    until) deadline=$number ;;
                esac
                [ -n "$deadline" ] || continue
                read -r now _ </proc/uptime
                ((left = deadline - 10#${now/./}, left = left < 1 ? 1 : left))
                limit=(-t "$((left / 100)).$((left / 10 % 10))$((left % 10))")
            done
            rm -rf "$1"
            if [ "$guarded" = unknown ]; then
                printf '%s\\n' /proc/[0-9]*/fd/* | xargs ls -ld | grep -F "/${1##*/}/gate" | while read -r link; do
                    id=${link#*/proc/}
                    kill -s KILL -- "-${id%%/*}" "${id%%/*}"
                done
            elif [ -n "$guarded" ]; then
                kill -s KILL -- "-$guarded"
            fi
            for _ in {1..100}; do
                marked=$(printf '%s\\n' /proc/[0-9]*/environ | xargs grep -lsF "$2=")
                [ -n "$marked" ] || break
                for file in $marked; do kill -s KILL "${file//[^0-9]/}"; done
            done
            ((ended == 1))
            """;

    private static final Path UPTIME = Path.of("/proc/uptime");
    private static final long TICK_MS = 10;
    private static final long ENDED_WITHIN_S = 10;

    /**
     * Starts a guard that has no deadline yet. It also kills each process that has {@link #mark} as a variable.
     *
     * @throws IllegalStateException if this host cannot have one
     */
    public static Guard start(final String command) {
        if (!System.getProperty("os.name").equals("Linux")) {
            throw new IllegalStateException("this command needs Linux, where it can follow all processes of a command");
        }
        final Path parent = Optional.ofNullable(System.getenv("TMPDIR"))
                .filter(folder -> !folder.isEmpty())
                .map(Path::of)
                .filter(Files::isWritable)
                .orElse(Path.of(System.getProperty("java.io.tmpdir")));
        try {
            return start(command, parent, System.getenv("PATH"));
        } catch (final FileSystemException unwritable) {
            throw new IllegalStateException(
                    "no folder can be created in " + parent + ": set TMPDIR to one that is writable", unwritable);
        } catch (final IOException unstarted) {
            throw new IllegalStateException("this command needs setsid and bash: " + unstarted.getMessage(), unstarted);
        }
    }

    /** The guard looks for its programs in {@code path}, which may be null. */
    static Guard start(final String command, final Path parent, final String path) throws IOException {
        final Path directory = Files.createTempDirectory(parent.toAbsolutePath(), "totemic-" + command + "-");
        Files.createFile(directory.resolve(GATE));
        final String mark = "UNDER_TOTEMIC_LOCK_" + UUID.randomUUID().toString().replace("-", "");
        // In a session of its own, so that Ctrl-Z does not reach it.
        final ProcessBuilder builder = new ProcessBuilder(
                        "setsid", "bash", "-c", SCRIPT, "totemic-guard", directory.toString(), mark)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .redirectError(ProcessBuilder.Redirect.DISCARD);
        // Variables such as TMOUT and SHELLOPTS would change what the script does.
        builder.environment().clear();
        Optional.ofNullable(path).ifPresent(folders -> builder.environment().put("PATH", folders));
        return new Guard(builder.start(), directory, mark);
    }

    /** Moves the deadline to {@code grace} after the end of the lease. Returns false if that is too late. */
    public boolean renew(final Supplier<Duration> lease, final Duration grace) throws IOException {
        final long now =
                Long.parseLong(Files.readString(UPTIME).split(" ", 2)[0].replace(".", ""));
        final Duration left = lease.get();
        return !left.isZero() && say("until " + (now + left.plus(grace).toMillis() / TICK_MS));
    }

    /**
     * Returns the file that a command must open before it begins. The guard removes the file, and then looks for those
     * who have it open. So either the guard finds the command, or the command never begins.
     */
    Path openGate() throws IOException {
        protect("unknown");
        return directory.resolve(GATE);
    }

    /** Names the process group of the command; empty when that has ended. */
    void protect(final String group) throws IOException {
        if (!say("group " + group)) {
            throw new IOException("the guard of the command has ended");
        }
    }

    private boolean say(final String line) {
        try {
            process.getOutputStream().write((line + "\n").getBytes(StandardCharsets.US_ASCII));
            process.getOutputStream().flush();
            return true;
        } catch (final IOException ended) {
            return false;
        }
    }

    /** Kills what is left of the command. Returns false if the guard has acted or ended before. */
    public boolean end() throws InterruptedException {
        try {
            process.getOutputStream().close();
        } catch (final IOException ended) {
            return false;
        }
        return process.waitFor(ENDED_WITHIN_S, TimeUnit.SECONDS) && process.exitValue() == 0;
    }
}
