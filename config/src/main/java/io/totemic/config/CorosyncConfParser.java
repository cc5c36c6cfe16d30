/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.config;

import java.util.List;
import java.util.Optional;

/**
 * Parses the text of a configuration file into typed settings.
 *
 * <p>Collects all problems of a text, one for each mistake. A rule is skipped if one of its inputs has already been
 * reported, and nothing is reported as missing if the file has invalid lines or braces.
 *
 * <p>Source: corosync.conf(5).
 */
public final class CorosyncConfParser {

    private CorosyncConfParser() {}

    /**
     * Parses and validates a text. Never throws because of the content.
     *
     * @param fileName file name for messages; the file is not opened
     * @param text content of the file, with lines that end with LF, CR LF or CR
     */
    public static ParsedConfig parse(final String fileName, final String text) {
        final Findings findings = new Findings(fileName);
        final ConfReader reader = new ConfReader(findings);
        final ConfSection file = reader.read(text);
        file.entries()
                .forEach(entry -> findings.notice(
                        entry.line(), entry.name(), "unknown key outside of all sections, has no effect"));

        final List<ConfSection> totemSections = file.all("totem");
        final SectionValues totemValues = SectionValues.of(findings, "totem", totemSections);
        final NodeListSection nodeList = new NodeListSection(findings, totemValues, file.all("nodelist.node"));
        final InterfaceSections interfaces =
                new InterfaceSections(findings, totemValues, file.all("totem.interface"), nodeList.links());
        final SectionValues link = interfaces.first();
        SectionValues.in(findings, file, "nodelist");
        final LoggingSection logging = new LoggingSection(findings, file);
        final SectionValues system = SectionValues.in(findings, file, "system");
        final SectionValues totemic = SectionValues.in(findings, file, "totemic");

        final TotemSection totem = new TotemSection(totemValues, link, nodeList.link(), nodeList.count(), totemic);
        file.all("uidgid").forEach(users -> SectionValues.of(findings, "uidgid", List.of(users)));
        ResourcesSection.read(findings, file);
        final TransportSection transport = new TransportSection(totemic, link);
        final QuorumSection quorum = new QuorumSection(
                findings,
                SectionValues.in(findings, file, "quorum"),
                SectionValues.in(findings, file, "quorum.device"),
                nodeList,
                totemic.text("fencing").equals("external"));

        final ProtectionSection protection = new ProtectionSection(findings, totemValues);

        nodeList.check(
                reader.isIntact(), new MemberSections(totemValues, file.all("totem.interface")), interfaces::portOf);
        nodeList.noticeUnusedLinks(transport.isUsingMulticast());
        interfaces.check();
        transport.check();
        if (reader.isIntact()) {
            if (totemSections.isEmpty()) {
                findings.problem(0, "totem", "is not set, must be a section with version: 2");
            } else {
                totem.check();
                protection.check();
            }
            quorum.check();
            quorum.checkKeeper(totemic);
            logging.check();
        }
        if (findings.hasProblems()) {
            return new ParsedConfig(findings.problems(), findings.notices(), Optional.empty());
        }
        final TotemConfig totemConfig = totem.build();
        final boolean isKeeper = totemic.text("keep").equals("yes");
        final ClusterConfig config = new ClusterConfig(
                totemConfig,
                nodeList.build(),
                quorum.build(),
                logging.build(),
                new SystemConfig(system.text("state_dir"), isKeeper, isKeeper ? totemic.integer("client_lease") : 0),
                protection.build(),
                transport.build(totemConfig.clusterName(), interfaces.build(totemConfig.tokenMs())),
                findings.notices());
        return new ParsedConfig(List.of(), findings.notices(), Optional.of(config));
    }
}
