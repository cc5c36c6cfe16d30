/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.shell;

import io.totemic.client.ClientBuilder;
import io.totemic.client.TotemicClient;
import io.totemic.client.credentials.ClientFolder;
import io.totemic.daemon.process.DurationConverter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Option;

/** The options with which a command becomes a client. Their variables are those that the Spring starter reads. */
final class ServerOptions {
    @Option(
            names = "--folder",
            paramLabel = "DIR",
            defaultValue = "${env:" + ClientFolder.VARIABLE + "}",
            description = "The clients' folder from totemic setup; by default $" + ClientFolder.VARIABLE + ".")
    private Path folder;

    @Option(
            names = {"--servers", "--node"},
            paramLabel = "URLS",
            defaultValue = "${env:TOTEMIC_SERVERS:-127.0.0.1:7626}",
            description = "https://HOST:PORT of nodes, with commas; by default $TOTEMIC_SERVERS, else 127.0.0.1:7626.")
    private String servers;

    @Option(
            names = "--token-file",
            paramLabel = "FILE",
            defaultValue = "${env:TOTEMIC_TOKEN_FILE}",
            description = "The token for clients; by default $TOTEMIC_TOKEN_FILE.")
    private Path tokenFile;

    @Option(
            names = "--ca",
            paramLabel = "FILE",
            defaultValue = "${env:TOTEMIC_CA_FILE}",
            description = "Certificates to trust; by default $TOTEMIC_CA_FILE, else those of Java.")
    private Path authorities;

    @Option(
            names = "--server-timeout",
            paramLabel = "TIME",
            defaultValue = "30s",
            converter = DurationConverter.class,
            description = "How long to try while no server serves; by default ${DEFAULT-VALUE}.")
    private Duration timeout;

    @Option(
            names = "--name",
            paramLabel = "TEXT",
            defaultValue = "${env:TOTEMIC_CLIENT_NAME}",
            description = "What operators see; by default $TOTEMIC_CLIENT_NAME, else host and process id.")
    private String name;

    @Option(
            names = "--session-timeout",
            paramLabel = "TIME",
            defaultValue = "${env:TOTEMIC_SESSION_TIMEOUT:-10s}",
            converter = DurationConverter.class,
            description = "How long others wait if this host fails; by default $TOTEMIC_SESSION_TIMEOUT, else 10s.")
    private Duration sessionTimeout;

    /**
     * Throws {@code IllegalArgumentException} if an argument of the command cannot be used.
     *
     * @param passedOn the number of arguments at the end that belong to another program
     */
    ClientBuilder builder(final CommandLine command, final int passedOn) {
        final List<String> words = command.getParseResult().originalArgs();
        // Otherwise the same name would mean one lock under cron and another one in a terminal.
        if (words.stream().limit(words.size() - passedOn).anyMatch(word -> word.contains("\uFFFD"))) {
            throw new IllegalArgumentException("an argument is not text in this locale: set LC_ALL=C.UTF-8");
        }
        if (folder != null && !folder.toString().isEmpty()) {
            completeFrom(new ClientFolder(folder), command.getParseResult());
        }
        if (tokenFile == null) {
            throw new IllegalArgumentException(
                    "give --folder, or give --token-file, with a token from the nodes' --client-token-file");
        }
        final String[] urls = Stream.of(servers.split(","))
                .map(server -> server.contains("://") ? server : "http://" + server.strip())
                .toArray(String[]::new);
        final ClientBuilder builder = TotemicClient.builder(urls)
                .tokenFile(tokenFile)
                .timeout(timeout)
                .sessionTimeout(sessionTimeout);
        Optional.ofNullable(name).ifPresent(builder::name);
        return authorities == null ? builder : builder.caFile(authorities);
    }

    /** Options outrank the folder. Variables do so only if the folder is named by a variable too. */
    private void completeFrom(final ClientFolder files, final CommandLine.ParseResult given) {
        final BiPredicate<String, String> isOpen = (option, variable) -> !given.hasMatchedOption(option)
                && (given.hasMatchedOption("--folder") || System.getenv(variable) == null);
        if (isOpen.test("--servers", "TOTEMIC_SERVERS")) {
            servers = String.join(",", files.servers());
        }
        if (isOpen.test("--token-file", "TOTEMIC_TOKEN_FILE")) {
            tokenFile = files.tokenFile();
        }
        if (isOpen.test("--ca", "TOTEMIC_CA_FILE")) {
            authorities = files.caFile();
        }
    }
}
