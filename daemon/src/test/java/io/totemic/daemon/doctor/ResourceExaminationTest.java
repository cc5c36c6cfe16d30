/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ResourceExaminationTest {
    private static final String STORED = "var/lib/pacemaker/cib/cib.xml";

    @TempDir
    private Path root;

    private Path write(final String name, final String text) throws IOException {
        Files.createDirectories(root.resolve(name).getParent());
        return Files.writeString(root.resolve(name), text);
    }

    private void cibadmin(final String script) throws IOException {
        Files.setPosixFilePermissions(
                write("usr/sbin/cibadmin", "#!/bin/sh\n" + script), PosixFilePermissions.fromString("rwx------"));
    }

    private String examine() throws InterruptedException {
        final StringWriter said = new StringWriter();
        new ResourceExamination(new Diagnosis(new PrintWriter(said)), root).examine();
        return said.toString();
    }

    @Test
    void shouldFindAllThatAStopOfPacemakerConcernsInTheStoredFile() throws Exception {
        cibadmin("exit 102");
        write(STORED, """
                <cib><configuration>
                  <nodes><node><instance_attributes><nvpair name="rack" value="1"/></instance_attributes></node></nodes>
                  <resources>
                    <primitive id="n3" class="ocf" provider="pacemaker" type="remote"/>
                    <template id="far" class="ocf" provider="pacemaker" type="remote"/>
                    <primitive id="n4" template="far"/>
                    <primitive id="vm">
                      <meta_attributes><nvpair name="remote-node" value="guest1"/></meta_attributes>
                    </primitive>
                    <bundle id="httpd"/>
                    <master id="old"/>
                    <clone id="db"><meta_attributes><nvpair name="promotable" value="True"/></meta_attributes></clone>
                    <clone id="web"><meta_attributes><nvpair name="promotable" value="no"/></meta_attributes></clone>
                  </resources>
                  <constraints><rsc_location><rule score-attribute="load">
                    <expression attribute="pingd"/><expression attribute="rack"/><expression attribute="#uname"/>
                  </rule></rsc_location></constraints>
                </configuration></cib>
                """);

        assertThat(examine())
                .contains(
                        "OBSTACLE  resources  guest nodes guest1: ",
                        "OBSTACLE  resources  bundles httpd: ",
                        "WARNING   resources  remote nodes n3, n4: ",
                        "WARNING   resources  promotable clones old, db: ",
                        "WARNING   resources  rules on the transient attributes pingd, load: ")
                .doesNotContain("none depends");
    }

    @Test
    void shouldPreferTheRunningClusterHoweverLongItsAnswerIs() throws Exception {
        write(STORED, "<cib><bundle id='outdated'/></cib>");
        cibadmin("cat " + write("live.xml", """
                <cib><!-- %s -->
                  <nodes><nvpair name="site" value="a"/></nodes>
                  <expression attribute="site"/>
                  <node_state uname="n2"><transient_attributes>
                    <nvpair name="site" value="b"/><nvpair name="standby" value="on"/>
                  </transient_attributes></node_state>
                </cib>
                """.formatted("x".repeat(1 << 20))));

        assertThat(examine())
                .contains("transient attributes site: ", "until a reboot on n2: ")
                .doesNotContain("outdated");
    }

    @Test
    void shouldAcceptOrdinaryResourcesAndAHostWithoutPacemaker() throws Exception {
        assertThat(examine()).startsWith("ok ").contains("no configuration");

        write(STORED, "<cib><primitive id='app' class='ocf' provider='pacemaker' type='Dummy'/></cib>");

        assertThat(examine()).startsWith("ok ").contains("none depends").hasLineCount(1);
    }

    @Test
    void shouldNotTakeAnUnreadableConfigurationForAHarmlessOne() throws Exception {
        write(STORED, "<cib><bundle");

        assertThat(examine()).startsWith("WARNING").contains("cannot be read");
    }
}
