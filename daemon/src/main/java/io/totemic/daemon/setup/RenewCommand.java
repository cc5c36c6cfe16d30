/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.setup;

import io.totemic.management.access.CertifiedKey;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Gives the folders of {@link SetupCommand} new certificates, or new tokens. */
@Command(
        name = "renew",
        mixinStandardHelpOptions = true,
        description = "Write new certificates or tokens into the folders of totemic setup.",
        exitCodeListHeading = "%nExit status:%n",
        exitCodeList = {"0:the files were written", "1:they could not be written", "2:the options are wrong"})
public final class RenewCommand implements Callable<Integer> {

    @CommandLine.Spec
    private CommandLine.Model.CommandSpec specification;

    @Option(
            names = "--directory",
            paramLabel = "DIR",
            defaultValue = ClusterFolders.DEFAULT,
            description = "What totemic setup has written; ${DEFAULT-VALUE} by default.")
    private Path directory;

    @Option(
            names = "--tokens",
            description = "Write new tokens instead of certificates. The keepers admit the old ones too.")
    private boolean isForTokens;

    @Option(names = "--drop-old-tokens", description = "Remove the old tokens, once all clients have the new one.")
    private boolean dropsOldTokens;

    @CommandLine.Mixin
    private CertificateOptions certificates;

    @Override
    public Integer call() {
        if (Stream.of(isForTokens, dropsOldTokens, certificates.areGiven())
                        .filter(is -> is)
                        .count()
                > 1) {
            throw new CommandLine.ParameterException(
                    specification.commandLine(),
                    "--tokens and --drop-old-tokens are steps of their own, and take only --directory");
        }
        return Failures.reported(specification.commandLine(), this::run);
    }

    private void run(final PrintWriter out) throws IOException, GeneralSecurityException {
        final ClusterFolders folders = new ClusterFolders(directory);
        if (Files.notExists(folders.allHosts())) {
            throw new IllegalArgumentException(directory + " was not written by totemic setup: give --directory");
        }
        if (isForTokens || dropsOldTokens) {
            changeTokens(out, folders);
            return;
        }
        final CertifiedKey signer = CertifiedKey.read(folders.authorityCertificate(), folders.authorityKey());
        final Instant end = certificates.issue(
                folders, new Authority(signer.key(), signer.chain().get(0)), folders.hosts());
        out.println("The new certificates are valid until " + end + ".");
        out.println("Copy " + folders.allHosts() + "/HOST/tls.* to each host. No keeper needs a restart, and clients"
                + " need nothing.");
    }

    private void changeTokens(final PrintWriter out, final ClusterFolders folders) throws IOException {
        final List<HostFolder> hosts = folders.hosts();
        final Map<Path, String> contents = new LinkedHashMap<>();
        for (final TokenChange change : List.of(
                new TokenChange(
                        folders.clients(),
                        hosts.stream().map(HostFolder::clientTokens).toList()),
                new TokenChange(
                        folders.operators(),
                        hosts.stream().map(HostFolder::operatorTokens).toList()))) {
            contents.putAll(isForTokens ? change.begin() : change.finish());
        }
        for (final Map.Entry<Path, String> file : contents.entrySet()) {
            WholeFile.write(file.getKey(), file.getValue(), WholeFile.SECRET);
        }
        final String copy = "Copy " + folders.allHosts() + "/HOST/*-tokens to each host.";
        if (isForTokens) {
            out.println("Wrote new tokens. The old ones still count. Go on in this order:");
            out.println("  1. " + copy);
            out.println("  2. Give " + folders.clients().tokenFile() + " to the clients, and "
                    + folders.operators().tokenFile() + " to the operators.");
            out.println("  3. Run this command with --drop-old-tokens instead of --tokens.");
        } else {
            out.println(contents.isEmpty() ? "There are no old tokens." : "Removed the old tokens. " + copy);
        }
    }
}
