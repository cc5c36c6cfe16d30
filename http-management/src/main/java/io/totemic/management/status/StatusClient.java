/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.management.status;

import io.totemic.client.credentials.ClientFolder;
import io.totemic.client.credentials.SavedText;
import io.totemic.client.credentials.TokenLine;
import io.totemic.client.transport.ServerReply;
import io.totemic.client.transport.TlsSocket;
import io.totemic.protocol.Shown;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * The command {@code totemic status}: prints the page that the node on this host writes.
 *
 * <p>It asks over HTTP, because each node serves that, also one without clients of Corosync. While a node answers, it
 * loads few classes and uses neither lambdas nor regular expressions, which would take longer than all else.
 */
public final class StatusClient {

    /** The formats of {@code GET /cluster/status}. */
    public static final String JSON = "json";

    /** A page for a terminal. */
    public static final String TEXT = "text";

    /** A page with colours. */
    public static final String COLOUR = "colour";

    /** The header of the response with the level of the status, by which this command chooses its exit status. */
    public static final String LEVEL = "Totemic-Level";

    private static final String USAGE = """
            usage: totemic status [--json] [--node HOST:PORT] [--ca FILE] [--token-file FILE]
                                  [--folder DIR] [--config FILE]

              --json             print JSON
              --node HOST:PORT   where the node serves HTTP, by default 127.0.0.1:7626;
                                 https://HOST:PORT for HTTPS
              --ca FILE          certificates to trust for HTTPS, by default those of Java
              --token-file FILE  a token to send over HTTPS; without one, another host
                                 sees no maps, queues and groups
              --folder DIR       ask the first keeper that answers, of a folder for
                                 clients or operators from totemic setup
              --config FILE      what to read if no node answers, by default
                                 /etc/corosync/corosync.conf without --node

            exit status: 0 all is well, 1 quorate, but something needs attention,
            2 no quorum, 3 no node answers
            """;

    private static final String DEFAULT_CONFIG = "/etc/corosync/corosync.conf";
    private static final String HTTPS = "https://";
    private static final int UNKNOWN = 3;

    private String node = NodeQuestion.DEFAULT_NODE;
    private String config;
    private Path authorities;
    private Path tokenFile;
    private String token;
    private ClientFolder folder;

    /** The nodes to ask if {@link #node} does not answer. */
    private final List<String> others = new ArrayList<>();

    private boolean hasAskedOthers;
    private boolean isJson;

    private final PrintStream out;

    private StatusClient(final PrintStream out) {
        this.out = out;
    }

    /** Prints the status and ends with its exit status. */
    public static void main(final String[] arguments) {
        System.exit(run(List.of(arguments)));
    }

    /** Prints the status. Returns the exit status: 0 to 3, as monitoring plugins have them. */
    public static int run(final List<String> arguments) {
        return run(arguments, new PrintStream(System.out, false, StandardCharsets.UTF_8), System.err);
    }

    /** For tests: with other streams. */
    static int run(final List<String> arguments, final PrintStream out, final PrintStream errors) {
        final StatusClient client = new StatusClient(out);
        final String mistake = client.parse(arguments);
        if (mistake == null) {
            return client.print();
        }
        (mistake.isEmpty() ? client.out : errors).print(mistake + USAGE);
        client.out.flush();
        return mistake.isEmpty() ? 0 : UNKNOWN;
    }

    /** Returns a message if the arguments are wrong, an empty one if help is wanted, else null. */
    private String parse(final List<String> given) {
        final List<String> arguments = new ArrayList<>();
        for (final String each : given) {
            // All other commands take --node=HOST:PORT too.
            arguments.addAll(each.startsWith("--") ? List.of(each.split("=", 2)) : List.of(each));
        }
        for (int i = 0; i < arguments.size(); i++) {
            final String argument = arguments.get(i);
            switch (argument) {
                case "--json" -> isJson = true;
                case "-h", "--help" -> {
                    return "";
                }
                case "--node", "--ca", "--token-file", "--folder", "--config", "-c" -> {
                    if (++i == arguments.size()) {
                        return "totemic status: " + argument + " needs a value\n";
                    }
                    if (argument.equals("--node")) {
                        node = arguments.get(i);
                    } else if (argument.equals("--ca")) {
                        authorities = Path.of(arguments.get(i));
                    } else if (argument.equals("--token-file")) {
                        tokenFile = Path.of(arguments.get(i));
                    } else if (argument.equals("--folder")) {
                        folder = new ClientFolder(Path.of(arguments.get(i)));
                    } else {
                        config = arguments.get(i);
                    }
                }
                default -> {
                    return "totemic status: there is no option " + argument + "\n";
                }
            }
        }
        if (folder != null) {
            try {
                useFolder();
            } catch (final IllegalArgumentException unusable) {
                return "totemic status: " + unusable.getMessage() + "\n";
            }
        }
        if (authorities != null && !node.startsWith(HTTPS)) {
            return "totemic status: --ca needs --node https://HOST:PORT\n";
        }
        if (tokenFile != null) {
            if (!node.startsWith(HTTPS)) {
                return "totemic status: --token-file needs --node https://HOST:PORT; on loopback, leave it out\n";
            }
            try {
                token = TokenLine.firstIn(SavedText.decode(SavedText.read(tokenFile)));
            } catch (final IOException | IllegalArgumentException unusable) {
                return "totemic status: " + tokenFile + " cannot be used: " + unusable.getMessage() + "\n";
            }
        }
        return !NodeQuestion.isAddress(node) ? "totemic status: --node is " + node + ", must be HOST:PORT\n" : null;
    }

    private void useFolder() {
        if (node.equals(NodeQuestion.DEFAULT_NODE)) {
            for (final String url : folder.servers()) {
                if (!url.startsWith(HTTPS) || !NodeQuestion.isAddress(url)) {
                    throw new IllegalArgumentException(folder.serversFile() + " must have only https://HOST:PORT");
                }
                others.add(url);
            }
            node = others.remove(0);
        }
        if (authorities == null) {
            authorities = folder.caFile();
        }
        // The folder of a monitoring plugin may have no token, since the exit status needs none.
        if (tokenFile == null && Files.isReadable(folder.tokenFile())) {
            tokenFile = folder.tokenFile();
        }
    }

    private int print() {
        final boolean isColoured = !isJson && isTerminal();
        try {
            final String path = "/cluster/status?format=" + (isJson ? JSON : isColoured ? COLOUR : TEXT);
            final ServerReply answer = NodeQuestion.to(
                            node,
                            authorities == null ? null : TlsSocket.factory(authorities),
                            token,
                            NodeQuestion.PATIENCE)
                    .send("GET", path, NodeQuestion.PATIENCE);
            final String page = answer.success();
            print(isJson ? Shown.json(page.stripTrailing()) + (page.endsWith("\n") ? "\n" : "") : page);
            return statusOf(answer.field(LEVEL));
        } catch (final IOException unreachable) {
            if (!others.isEmpty()) {
                node = others.remove(0);
                hasAskedOthers = true;
                return print();
            }
            return printAbsence(
                    unreachable.getMessage() + (hasAskedOthers ? "; nor does another keeper of the folder" : ""),
                    isColoured);
        }
    }

    private int printAbsence(final String reason, final boolean isColoured) {
        // The file of this host says nothing about a node that was named, which may be part of an application.
        final boolean isOfThisHost = node.equals(NodeQuestion.DEFAULT_NODE) && Files.exists(Path.of(DEFAULT_CONFIG));
        final String file = config == null && isOfThisHost ? DEFAULT_CONFIG : config;
        final AbsentNode absent = new AbsentNode(node, reason, file == null ? null : Path.of(file));
        print(isJson ? absent.json() : absent.text(isColoured));
        return UNKNOWN;
    }

    private void print(final String text) {
        out.print(text);
        out.flush();
    }

    private static int statusOf(final String level) {
        return switch (level) {
            case StatusView.OK -> 0;
            case StatusView.WARNING -> 1;
            case StatusView.CRITICAL -> 2;
            default -> UNKNOWN;
        };
    }

    /** Newer JDKs have a console even if there is no terminal, so the link to the file is looked at. */
    private static boolean isTerminal() {
        try {
            final String output =
                    Files.readSymbolicLink(Path.of("/proc/self/fd/1")).toString();
            return (output.startsWith("/dev/pts/") || output.startsWith("/dev/tty") || output.equals("/dev/console"))
                    && System.getenv("NO_COLOR") == null
                    && !"dumb".equals(System.getenv("TERM"));
        } catch (final IOException unknown) {
            return false;
        }
    }
}
