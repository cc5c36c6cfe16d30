/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.setup;

import io.totemic.client.credentials.ClientFolder;
import io.totemic.config.CorosyncConfParser;
import io.totemic.config.KeySource;
import io.totemic.daemon.examination.AddressExamination;
import io.totemic.daemon.keys.KeyFile;
import io.totemic.files.PrivateFiles;
import io.totemic.storage.StateDirectory;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.agrona.IoUtil;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Writes all files for a cluster of keepers. Source: {@code docs/decisions/0138-folders-for-keepers.md}. */
@Command(
        name = "setup",
        mixinStandardHelpOptions = true,
        description = "Prepare a cluster of keepers: write a folder for each host, and one for the clients.",
        exitCodeListHeading = "%nExit status:%n",
        exitCodeList = {"0:the folders were written", "1:nothing was written", "2:an option is unknown"})
public final class SetupCommand implements Callable<Integer> {

    private static final int KEY_BYTES = 256;
    private static final int PORT_MAX = 65_535;
    private static final int HOSTS_FOR_A_FAILURE = 3;

    @CommandLine.Spec
    private CommandLine.Model.CommandSpec specification;

    @Parameters(
            arity = "1..*",
            paramLabel = "HOST",
            description = "The names or addresses by which the hosts reach each other, and clients reach them.")
    private List<String> words;

    @Option(
            names = "--directory",
            paramLabel = "DIR",
            defaultValue = ClusterFolders.DEFAULT,
            description = "Where the folders are written; ${DEFAULT-VALUE} by default. It must be new or empty.")
    private Path directory;

    @Option(
            names = "--name",
            paramLabel = "NAME",
            defaultValue = "totemic",
            description = "Name of the cluster; ${DEFAULT-VALUE} by default.")
    private String name;

    @Option(
            names = "--port",
            paramLabel = "N",
            defaultValue = "7627",
            description = "TCP port for clients; ${DEFAULT-VALUE} by default.")
    private int port;

    @Option(
            names = "--udp-port",
            paramLabel = "N",
            defaultValue = "5405",
            description = "UDP port between the keepers; ${DEFAULT-VALUE} by default.")
    private int udpPort;

    @Option(
            names = "--installed-in",
            paramLabel = "DIR",
            defaultValue = "/etc/corosync",
            description = "Where each host will have the files of its folder; ${DEFAULT-VALUE} by default.")
    private Path installedIn;

    @Option(
            names = "--state-dir",
            paramLabel = "DIR",
            description = "Where each keeper stores its data. With --installed-in, the default is the folder state in"
                    + " there, or /var/lib/totemic if that would be below /etc. If it is empty,"
                    + " $STATE_DIRECTORY counts.")
    private String stateDirectory;

    @CommandLine.Mixin
    private CertificateOptions certificates;

    @Override
    public Integer call() {
        return Failures.reported(specification.commandLine(), this::run);
    }

    private void run(final PrintWriter out) throws IOException, GeneralSecurityException {
        final List<String> hosts = Names.of(words, false);
        if (hosts.isEmpty() || Set.copyOf(hosts).size() < hosts.size()) {
            throw new IllegalArgumentException("name each host once");
        }
        new AddressExamination(twin -> {
                    throw new IllegalArgumentException(twin.sentence());
                })
                .examineTwins(hosts);
        if (port < 1 || port > PORT_MAX) {
            throw new IllegalArgumentException("--port is " + port + ", must be 1.." + PORT_MAX);
        }
        if (!name.matches("[\\w.-]+")) {
            throw new IllegalArgumentException("--name must have only letters, digits and . _ -");
        }
        final String config = configOf(hosts);
        CorosyncConfParser.parse("corosync.conf", config).orThrow();
        final ClusterFolders folders = new ClusterFolders(directory);
        final boolean isNew = claim(folders);
        final Instant end;
        try {
            end = write(folders, hosts, config);
        } catch (final IOException | GeneralSecurityException | RuntimeException failure) {
            final List<Path> written = List.of(
                    folders.authority(),
                    folders.allHosts(),
                    folders.clients().path(),
                    folders.operators().path());
            (isNew ? List.of(directory) : written).forEach(folder -> IoUtil.delete(folder.toFile(), true));
            throw failure;
        }
        explain(out, folders, hosts, end);
    }

    /** Returns whether the directory is new. Of two commands at once, only one can create the folder within it. */
    private boolean claim(final ClusterFolders folders) throws IOException {
        final boolean isNew = !Files.exists(directory, LinkOption.NOFOLLOW_LINKS);
        if (isNew) {
            Files.createDirectories(directory.toAbsolutePath().getParent());
            PrivateFiles.createDirectory(directory);
        } else if (!isEmptyFolder(directory)) {
            throw new IllegalArgumentException(directory + " exists already, and is left as it is. For new"
                    + " certificates or tokens, use totemic renew; for another cluster, give --directory");
        }
        PrivateFiles.createDirectory(folders.authority());
        return isNew;
    }

    private static boolean isEmptyFolder(final Path path) throws IOException {
        if (!Files.isDirectory(path)) {
            return false;
        }
        try (Stream<Path> entries = Files.list(path)) {
            return entries.findAny().isEmpty();
        }
    }

    private Instant write(final ClusterFolders folders, final List<String> hosts, final String config)
            throws IOException, GeneralSecurityException {
        final Authority authority = Authority.create(Instant.now());
        final String trusted = Authority.pemOf(authority.certificate());
        WholeFile.write(folders.authorityKey(), Authority.pemOf(authority.key()), WholeFile.SECRET);
        WholeFile.write(folders.authorityCertificate(), trusted, WholeFile.PUBLIC);
        final String ofClients = writeUsers(folders.clients(), hosts, trusted);
        final String ofOperators = writeUsers(folders.operators(), hosts, trusted);
        final byte[] clusterKey = new byte[KEY_BYTES];
        new SecureRandom().nextBytes(clusterKey);
        PrivateFiles.createDirectory(folders.allHosts());
        for (final String each : hosts) {
            final HostFolder host = folders.host(each);
            PrivateFiles.createDirectory(host.path());
            WholeFile.write(host.config(), config, WholeFile.PUBLIC);
            KeyFile.create(host.clusterKey(), clusterKey);
            // Keepers on one machine must not take each other's port.
            final String address = Names.withPort(Names.isLoopback(each) ? each : "0.0.0.0", port);
            WholeFile.write(host.httpsAddress(), address + "\n", WholeFile.PUBLIC);
            WholeFile.write(host.clientTokens(), ofClients, WholeFile.SECRET);
            WholeFile.write(host.operatorTokens(), ofOperators, WholeFile.SECRET);
        }
        return certificates.issue(folders, authority, folders.hosts());
    }

    /** Returns the line with their token. */
    private String writeUsers(final ClientFolder users, final List<String> hosts, final String trusted)
            throws IOException {
        final String token = TokenChange.newToken() + "\n";
        PrivateFiles.createDirectory(users.path());
        WholeFile.write(
                users.serversFile(),
                hosts.stream()
                        .map(host -> "https://" + Names.withPort(host, port) + "\n")
                        .collect(Collectors.joining()),
                WholeFile.PUBLIC);
        WholeFile.write(users.caFile(), trusted, WholeFile.PUBLIC);
        WholeFile.write(users.tokenFile(), token, WholeFile.SECRET);
        return token;
    }

    private String configOf(final List<String> hosts) {
        final StringBuilder text = new StringBuilder(
                """
                totem {
                    version: 2
                    cluster_name: %s
                    keyfile: %s
                    interface {
                        linknumber: 0
                        mcastport: %s
                    }
                }
                totemic {
                    keep: yes
                    silence: 900
                }
                quorum {
                    provider: corosync_votequorum
                }
                nodelist {
                """.formatted(name, new HostFolder(installedIn.toAbsolutePath().normalize()).clusterKey(), udpPort));
        for (int i = 0; i < hosts.size(); i++) {
            text.append("    node {\n        nodeid: ")
                    .append(i + 1)
                    .append("\n        ring0_addr: ")
                    .append(hosts.get(i))
                    .append("\n    }\n");
        }
        text.append("}\n");
        stateDirectory().ifPresent(folder -> text.append("system {\n    state_dir: " + folder + "\n}\n"));
        return text.toString();
    }

    /** Without the package, a keeper would store its data below whichever directory it is started in. */
    private Optional<Path> stateDirectory() {
        if (stateDirectory != null) {
            return Optional.of(stateDirectory)
                    .filter(given -> !given.isEmpty())
                    .map(given -> Path.of(given).toAbsolutePath().normalize());
        }
        final Path installed = installedIn.toAbsolutePath().normalize();
        return Optional.of(
                        installed.startsWith("/etc") ? Path.of(StateDirectory.OF_PACKAGE) : installed.resolve("state"))
                .filter(any -> specification.commandLine().getParseResult().hasMatchedOption("--installed-in"));
    }

    private void explain(
            final PrintWriter out, final ClusterFolders folders, final List<String> hosts, final Instant end) {
        out.printf(
                """
                Wrote these folders:
                  %s/HOST  for each keeper
                  %s     for clients
                  %s   for backups and other work of operators
                  %s   for totemic renew: keep it safe, and off the hosts
                The certificates are valid until %s. To start the keepers, and take a first lock:
                """,
                folders.allHosts(),
                folders.clients().path(),
                folders.operators().path(),
                folders.authority(),
                end);
        final String loop = "  for h in " + String.join(" ", hosts) + "; do ";
        final String remote = hosts.get(0).contains(":") ? "\"root@[$h]\"" : "root@$h";
        out.println(loop + "scp -p " + folders.allHosts() + "/$h/* " + remote + ":" + installedIn + "; done");
        out.println(loop
                + (installedIn.equals(Path.of(KeySource.DEFAULT_FILE).getParent())
                        ? "ssh root@$h systemctl enable --now corosync; done"
                        : "ssh root@$h totemic node --folder " + installedIn + " & done"));
        out.println("  totemic lock --folder " + folders.clients().path() + " first -- echo locked");
        stateDirectory().ifPresent(folder -> out.println("Each keeper stores its data in " + folder + "."));
        if (hosts.size() < HOSTS_FOR_A_FAILURE) {
            out.println("With fewer than three keepers, the cluster stops whenever one is down.");
        }
    }
}
