/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.shell;

import io.totemic.async.DaemonThreads;
import io.totemic.clientprotocol.WireJson;
import java.util.List;
import java.util.Optional;
import org.slf4j.helpers.NOP_FallbackServiceProvider;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/** The commands that scripts run as clients. They start without the classes of all others, and without a log. */
public final class ShellCommands {
    /** The whole command line answers these, because it has the texts that commands inherit. */
    private static final List<String> HELP = List.of("-h", "--help", "-V", "--version");

    private ShellCommands() {}

    /** The command line that takes these arguments; empty if they name another command. */
    public static Optional<CommandLine> of(final String[] arguments) {
        final String first = arguments.length > 0 ? arguments[0] : "";
        final String second = arguments.length > 1 ? arguments[1] : "";
        final Object command = first.equals("lock") ? new LockCommand() : first.equals("data") ? entry(second) : null;
        if (command == null
                || List.of(arguments).stream()
                        .takeWhile(word -> !word.equals("--"))
                        .anyMatch(HELP::contains)) {
            return Optional.empty();
        }
        // The output belongs to the script, and cron would mail each warning. A failure has its own message.
        System.setProperty("slf4j.provider", NOP_FallbackServiceProvider.class.getName());
        System.setProperty("slf4j.internal.verbosity", "WARN");
        // Meanwhile this thread reads the options and the certificates.
        new DaemonThreads("totemic-start").newThread(WireJson::prepare).start();
        final CommandLine parent = new CommandLine(CommandSpec.create().name("totemic"));
        if (command instanceof LockCommand) {
            parent.addSubcommand(first, command);
        } else {
            parent.addSubcommand(first, new CommandLine(CommandSpec.create()).addSubcommand(second, command));
        }
        // A file must not replace @file in a key, a value or the arguments of another command.
        return Optional.of(parent.setExpandAtFiles(false));
    }

    private static EntryCommand entry(final String name) {
        return switch (name) {
            case "get" -> new EntryCommand.Get();
            case "put" -> new EntryCommand.Put();
            case "remove" -> new EntryCommand.Remove();
            case "watch" -> new EntryCommand.Watch();
            case "destroy" -> new EntryCommand.Destroy();
            case "limit" -> new LimitCommand();
            default -> null;
        };
    }
}
