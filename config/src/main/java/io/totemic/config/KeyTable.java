/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.config;

import java.util.ArrayList;
import java.util.List;

/** The rows of the catalogue as text, so that they can be read and compared as tables. */
final class KeyTable {

    /** Path, then the reason why the section has no effect; empty if it has one. */
    private static final String SECTIONS = """
            totem |
            totem.interface |
            totem.interface.member | members come from nodelist
            nodelist |
            nodelist.node |
            quorum |
            quorum.device |
            quorum.device.net | corosync-qdevice reads it
            quorum.device.heuristics | corosync-qdevice reads it
            logging |
            logging.logger_subsys |
            logging.logging_daemon |
            system |
            totemic |
            uidgid |
            resources |
            resources.system |
            resources.system.memory_used |
            resources.system.load_15min |
            resources.process | programs register themselves there while they run, through libsam
            resources.process.memory_used | the memory of a process is not measured
            nozzle | there is no knet, so there is no virtual network interface
            pload | the load-test service does not exist in this version
            qb | clients are always served over shared memory
            service | obsolete; there are no plugins to load, and Pacemaker is started by itself
            aisexec | obsolete; the node runs as the user who starts it
            amf | obsolete; there is no availability management framework
            """;

    /** Name, type, unit, default, range or words, effect; a line in brackets starts a section. */
    private static final String EFFECTIVE = """
            [totem]
            version | u32 | | | 2..2 | Version of the file format. Required.
            cluster_name | string | | | | Name of the cluster, from which the default multicast address is derived.
            cluster_uuid | string | | | | Identifier that pcs draws for each new cluster. When it has changed, the service corosync sets its stored roster aside at its next start, unless the node has durable state.
            config_version | u64 | | 0 | 0..18446744073709551615 | Version of this file. A daemon ends if the first nodes that it meets have a higher one; a node in an application warns. 0 is not compared.
            token | u32 | ms | 3000 | 0, 1..1000000000 | Time without a token after which the token is considered lost; each node beyond the second adds token_coefficient. The effective value must be at least 30 ms. Too small: a short pause of a node or of the network breaks the ring. Too large: a failed node is detected late.
            token_coefficient | u32 | ms | 650 | 0..1000000000 | Added to token for each node beyond the second. Too small: large rings lose tokens under load. Too large: a failed node is detected late.
            token_warning | u32 | % | 75 | 0..100 | Percentage of the effective token timeout after which a late token is logged; 0 disables the warning. Too small: many log lines. Too large: no early warning.
            token_retransmits_before_loss_const | u32 | | 4 | 0, 1..2147483647 | Number of retransmissions before a token is considered lost. Too small: one lost datagram can break the ring. Too large: unnecessary datagrams, and token_retransmit falls below its minimum.
            token_retransmit | u32 | ms | token / (token_retransmits_before_loss_const + 0.2) | 0, 30..1000000000 | Time after which a token is retransmitted. Too small: unnecessary datagrams. Too large: a lost token is not retransmitted in time.
            hold | u32 | ms | 0.8 * token_retransmit - 10 | 0, 14..1000000000 | Time for which the token of an idle ring is held; must be less than the effective token timeout. Too small: an idle ring uses CPU time. Too large: unnecessary token retransmissions.
            join | u32 | ms | 50 | 0, 30..1000000000 | Pause before a JOIN frame is repeated for the first time; later pauses are up to four times as long. Too small: many frames. Too large: a ring forms slowly.
            send_join | u32 | ms | 0 | 0..1000000000 | Upper bound of a random delay before each JOIN. Too small: in a large ring all nodes send at once. Too large: a ring forms slowly.
            consensus | u32 | ms | 1.2 * token | 0, 30..1200000000 | Time to reach consensus before a new round of GATHER; must be at least join, and should be at least 1.2 * token. Too small: rings form in unnecessary rounds. Too large: after a failure the next ring forms late.
            merge | u32 | ms | 200 | 0, 30..1000000000 | Idle time before a ring looks for other rings. Too small: unnecessary frames. Too large: the end of a partition is detected late.
            fail_recv_const | u32 | token visits | 2500 | 0, 1..2147483647 | Token visits without receiving expected messages after which a node is considered failed. Too small: a slow node is excluded. Too large: where sick nodes are not excluded, a node that cannot receive blocks the ring for long.
            seqno_unchanged_const | u32 | rotations | 30 | 0, 1..2147483647 | Rotations without messages before the token is held. Too small: short pauses in the load increase latency. Too large: an idle ring uses CPU time for longer.
            heartbeat_failures_allowed | u32 | | 0 | 0..2147483647 | A token that this node forwarded is considered lost after heartbeat_failures_allowed * token_retransmit + max_network_delay, if that is less than the token timeout. 0 disables this heartbeat. Too small: a busy network breaks the ring. Too large: no effect.
            max_network_delay | u32 | ms | 50 | 0, 30..1000000000 | Network delay for which the heartbeat allows. Too small: a slow network breaks the ring. Too large: the heartbeat detects failures late.
            window_size | u32 | messages | 50 | 0, 1..16382 | Maximum number of messages of the whole ring in one rotation; window_size + max_messages must be less than 16384. Too small: low throughput. Too large: receive buffers overflow and messages are retransmitted.
            max_messages | u32 | messages | 17 | 0, 1..16382 | Maximum number of messages of one node in one token visit. Too small: low throughput of a single sender. Too large: receive buffers overflow and other nodes wait.
            accelerated_window | u32 | messages | 17 | 0..16382 | Number of messages of a token visit that are sent after the token; with 0 all are sent before it, as in Corosync, which does not have this key. Too large: the next node waits for messages that the token has announced.
            miss_count_const | u32 | token visits | 5 | 0, 1..2147483647 | Token visits before a missing message is requested again. Too small: messages that are only late are retransmitted. Too large: lost messages are recovered late.
            netmtu | u32 | bytes | 29620 | 0, 256..65536 | Maximum length of a frame. With an MTU of 1500 bytes, a frame of the default length takes twenty packets. Too small: more frames for the same messages, each at the same cost. Too large: one lost packet delays the whole frame. Frames get shorter by themselves while many are lost.
            cancel_token_hold_on_retransmit | bool | | no | yes, on, true, 1, no, off, false, 0 | Whether a requested retransmission ends the hold of the token.
            secauth | bool | | on | yes, on, true, 1, no, off, false, 0 | Whether frames are encrypted and authenticated, unless crypto_cipher and crypto_hash override it. A node without a key starts only if this is off, or both of those are none; anyone who can send to the node then has full control of the cluster.
            crypto_cipher | string | | aes256 | aes256, chacha20, none | Cipher of the frames: AES-256-GCM or ChaCha20-Poly1305; must be the same on all nodes. aes192 and aes128 are treated as aes256. With none, frames are unencrypted unless crypto_hash or secauth enables protection.
            crypto_hash | string | | sha256 | none, md5, sha1, sha256, sha384, sha512 | Any value except none enables protection. The hash itself has no effect: frames are authenticated by the tag of their cipher.
            crypto_model | string | | jdk | jdk, bouncycastle | Cipher implementation; nodes of one ring may differ. jdk uses the cryptographic instructions of the CPU, bouncycastle is about twenty times slower. nss, openssl and gcrypt are treated as jdk.
            keyfile | string | | /etc/corosync/authkey | | Path of the file with the key, 128 to 4096 bytes as created by totemic keygen or corosync-keygen; must be the same on all nodes and readable only by its owner.
            key | string | | | | The key itself, 128 to 4096 bytes; keyfile takes precedence. Anyone who can read the configuration knows the key.
            transport | word | | | knet, udpu, udp | Accepted for compatibility; frames are always sent over Aeron UDP.
            clear_node_high_bit | string | | no | | With yes, ids derived from addresses have 31 bits.
            link_mode | word | | passive | passive, active, rr | With several links, passive sends over the best one that is up, and active over all. rr is treated as passive.
            rrp_mode | string | | | | Old name of link_mode. none is treated as passive.
            rrp_problem_count_timeout | u32 | ms | 2000 | 0, 1..4294967295 | A link that fails again before it has been up for this time is flapping, and must work for longer each time before it is trusted. Too small: each flap delays messages. Too large: a repaired link is unused for longer.
            rrp_problem_count_threshold | u32 | | 10 | 0, 1..4294967295 | If this or rrp_token_expired_timeout is set, their product is the default of knet_ping_timeout. Too small or too large: as that key.
            rrp_token_expired_timeout | u32 | ms | 47 | 0, 1..4294967295 | See rrp_problem_count_threshold. Too small: a slow link is down. Too large: a failure is reported late.
            rrp_autorecovery_check_timeout | u32 | ms | | 0, 1..4294967295 | If set, the default of knet_ping_interval. Too small: a link is trusted early. Too large: a repaired link stays down for long.

            [totem.interface]
            linknumber | u8 | | 0 | 0..7 | Link that the section describes.
            ringnumber | u8 | | 0 | 0..7 | Old name of linknumber.
            mcastport | u16 | | 5405 | 0, 1..65535 | UDP port of each node whose address names none; must be the same in all files. On a link other than 0, the link number is added to the default.
            mcastaddr | string | | 239.192.x.y, from cluster_name | | IPv4 multicast group of data frames. Has no effect without totemic.data_destination: multicast.
            ttl | u8 | | 1 | 0..255 | Time to live of datagrams to the multicast group: 1 stays in the subnet, and each router takes 1 off. Has no effect without totemic.data_destination: multicast. Too small: nodes behind a router get their data by unicast. Too large: the data can leave the site.
            knet_link_priority | u8 | | 1 | 0, 1..255 | In passive mode, the link with the highest priority is preferred, and among equals the lowest number.
            knet_ping_interval | u32 | ms | token / (2 * knet_pong_count) | 0, 1..4294967295 | Time between the answers that count towards knet_pong_count. Pings are sent at least every 100 ms, and on a standby link every second. Too small: a link is trusted early. Too large: a repaired link stays down for long.
            knet_ping_timeout | u32 | ms | token / knet_pong_count | 0, 1..4294967295 | Time without an answer after which the link is down. Traffic moves to another link without waiting for it. Too small: a slow link is down. Too large: a failure is reported late.
            knet_ping_precision | u32 | samples | 2048 | 0, 1..4294967295 | Samples in the mean latency. Too small: the mean jumps. Too large: it follows changes slowly.
            knet_pong_count | u32 | | 2 | 0, 1..4294967295 | Answers after which a link that was down is up. Too small: a link is trusted early. Too large: a repaired link stays down for long.

            [nodelist.node]
            nodeid | u32 | | | 1..4294967295 | Unique id of the node. Required, unless transport is udp or udpu and the address is an IPv4 address, which is then used as the id.
            name | string | | | | Host name of the node, by which a daemon finds its entry.
            ring0_addr | string | | | | IP address or host name of the node on link 0, unique in the list. With a port, as in 127.0.0.1:5406 or [::1]:5406, the node has that one instead of mcastport; Corosync and Totemic 0.5 do not know this form. Required, unless all nodes have an address on another link.
            ringX_addr | string | | | | The same for link X, 1 to 7. A link is used if all nodes have an address on it.
            quorum_votes | u32 | votes | 1 | 0..1000000 | Votes of the node. Too small: the node does not count. Too large: the others cannot be quorate without it.

            [quorum]
            provider | word | | | corosync_votequorum, corosync_ykd, none | Service that counts votes. Without a provider, or with none, each part of a split cluster is quorate, the other keys of this section have no effect, and replicated state, locks and singletons are unavailable. In HOCON corosync_votequorum is the default. corosync_ykd is treated as corosync_votequorum.
            expected_votes | u32 | votes | sum of quorum_votes | 0..386000000 | Votes of the complete cluster; 0 selects the default. Too small: two parts can be quorate at the same time. Too large: no part is ever quorate.
            votes | u32 | votes | 1 | 0..1000000 | Votes of this node if it has no entry in the node list. Too small or too large: as quorum_votes.
            two_node | u8 | | 0 | 0..255 | If not 0, one of two nodes remains quorate alone. Disabled unless there are two nodes and 2 expected votes.
            wait_for_all | u8 | | as two_node | 0..255 | If not 0, the cluster becomes quorate only after all nodes have been present at the same time.
            last_man_standing | u8 | | 0 | 0..255 | If not 0, the expected votes are reduced to the remaining nodes when last_man_standing_window after a loss has passed. Not for nodes with more than 1 vote.
            last_man_standing_window | u32 | ms | 10000 | 0..1000000000 | Time between a loss and the reduction of the expected votes. Too small: a node that returns soon is no longer expected. Too large: the next failure may come first.
            auto_tie_breaker | u8 | | 0 | 0..255 | If not 0, one of two halves with equal votes is quorate. With an odd number of votes, wait_for_all is required.
            auto_tie_breaker_node | string | | lowest | | Determines which half: the one with the lowest or the highest node of the last quorate configuration or, for a list of ids separated by spaces, the one with the first node of the list that is present.
            allow_downscale | u8 | | 0 | 0..255 | If not 0, the votes of a node that leaves in an orderly way are no longer expected. Enables expected_votes_tracking.
            expected_votes_tracking | u8 | | 0 | 0..255 | If not 0, the highest number of expected votes is stored on disk and expected after a restart.

            [quorum.device]
            model | string | | | | If set, a quorum device is expected to vote. corosync-qdevice casts its votes.
            votes | u32 | votes | votes of all nodes but one | 0..1000000 | Votes of the device.
            timeout | u32 | ms | 10000 | 0, 1..1000000000 | Maximum time between two polls of the device. Too small: one late poll removes its votes. Too large: the votes of a dead device still count.
            sync_timeout | u32 | ms | 30000 | 0, 1..1000000000 | Maximum time for which a membership change waits for the device; half a second if the members have quorum without it. Too small: the decision is made without it. Too large: a dead device delays the decision.

            [logging]
            to_stderr | bool | | yes | yes, on, true, 1, no, off, false, 0 | Whether log lines go to standard error.
            to_logfile | bool | | no | yes, on, true, 1, no, off, false, 0 | Whether log lines go to logfile.
            to_file | bool | | no | yes, on, true, 1, no, off, false, 0 | Old name of to_logfile, which takes precedence.
            logfile | string | | | | Path of the log file.
            logfile_priority | word | | info | alert, crit, debug, emerg, err, info, notice, warning | Less important lines are written neither to the log file nor to standard error. debug has the same effect as debug: on, which overrides this key.
            to_syslog | bool | | yes | yes, on, true, 1, no, off, false, 0 | Whether log lines go to syslog.
            syslog_facility | word | | daemon | daemon, local0, local1, local2, local3, local4, local5, local6, local7, auth, authpriv, cron, ftp, kern, lpr, mail, news, syslog, user, uucp | Syslog facility of the log lines.
            syslog_priority | word | | info | alert, crit, debug, emerg, err, info, notice, warning | Less important lines are not sent to syslog; debug as above.
            syslog_level | word | | info | alert, crit, debug, emerg, err, info, notice, warning | Old name of syslog_priority, which takes precedence.
            debug | word | | off | on, off, trace | Whether debug lines are logged; trace is treated as on.
            timestamp | word | | hires | on, off, hires | Whether log lines start with the time; hires is treated as on.

            [logging.logger_subsys]
            subsys | string | | | | Tag of the subsystem. Required. Keys that this section does not set are taken from section logging.
            to_stderr | bool | | as in logging | yes, on, true, 1, no, off, false, 0 | Whether its lines go to standard error.
            to_logfile | bool | | as in logging | yes, on, true, 1, no, off, false, 0 | Whether its lines go to logfile.
            to_file | bool | | as in logging | yes, on, true, 1, no, off, false, 0 | Old name of to_logfile, which takes precedence.
            logfile | string | | as in logging | | Path of its log file.
            logfile_priority | word | | as in logging | alert, crit, debug, emerg, err, info, notice, warning | As in logging, for its lines.
            to_syslog | bool | | as in logging | yes, on, true, 1, no, off, false, 0 | Whether its lines go to syslog.
            syslog_facility | word | | as in logging | daemon, local0, local1, local2, local3, local4, local5, local6, local7, auth, authpriv, cron, ftp, kern, lpr, mail, news, syslog, user, uucp | As in logging, for its lines.
            syslog_priority | word | | as in logging | alert, crit, debug, emerg, err, info, notice, warning | As in logging, for its lines.
            syslog_level | word | | as in logging | alert, crit, debug, emerg, err, info, notice, warning | Old name of syslog_priority, which takes precedence.
            debug | word | | as in logging | on, off, trace | Whether its debug lines are logged; trace is treated as on.

            [logging.logging_daemon]
            name | string | | | | Name of the daemon. Required. For corosync, all keys of logging are allowed and are treated as part of section logging; sections for other daemons have no effect.
            subsys | string | | | | If set, the keys are treated as part of logging.logger_subsys for this subsystem.

            [system]
            state_dir | string | | | | Directory of all that a node stores: ring sequence, roster, durable state, flight recorder.

            [uidgid]
            uid | string | | | | User, by name or number, whose programs may connect with Corosync's client libraries; root always may. The section may be repeated, also in files in the directory uidgid.d.
            gid | string | | | | The same for a group.

            [resources]
            watchdog_device | string | | off | | Watchdog device that the daemon feeds while it is healthy, such as /dev/watchdog. The device resets the host if the daemon hangs or crashes. A node inside an application ignores this whole section.
            watchdog_timeout | u32 | s | 6 | 0..4294967295 | Time without feeding after which the device resets the host. A value outside 2..120 selects the default. Too small: a pause of the daemon resets the host. Too large: a hung daemon is noticed late.

            [resources.system.memory_used]
            max | string | | | | Percentage of memory and swap in use above which this resource has failed. Without this key nothing is measured.
            poll_period | u64 | ms | 3000 | 0..18446744073709551615 | Time between two measurements. A value outside 500..120000 selects the default. Too small: needless work. Too large: a failure is noticed late.
            recovery | string | | none | | What a failure causes: with watchdog or quit the device is no longer fed, reboot and shutdown restart or switch off the host without stopping anything, and none only logs it.

            [resources.system.load_15min]
            max | string | | | | Load average over 15 minutes above which this resource has failed. Without this key nothing is measured.
            poll_period | u64 | ms | 3000 | 0..18446744073709551615 | Time between two measurements. A value outside 500..120000 selects the default. Too small: needless work. Too large: a failure is noticed late.
            recovery | string | | none | | What a failure causes: with watchdog or quit the device is no longer fed, reboot and shutdown restart or switch off the host without stopping anything, and none only logs it.

            [totemic]
            timeouts | word | | usual | usual, short | short is for nodes on one switch: the defaults in section totem become token 1000 and token_coefficient 100, so that the failure of a host is detected three times faster. Must be the same on all nodes.
            silence | u32 | ms | 0 | 0..1000000000 | Time without an answer after which a majority excludes a node, instead of token and consensus; 0 for off, else at least 200. 900 suits most networks; it must be over three times the longest round trip. Needs three nodes, and must be set on all. With keep: yes the default is 900, unless totem.token is set or exclude_sick is no. Too small: a pause of the process costs a node its locks, and Pacemaker fences it. Too large: a failed host stops writes for longer.
            exclude_sick | word | | yes | yes, no | Whether a majority excludes a node that answers, but stops the ring: for example, it receives no data, or its disk hangs. With no, such a node is only named, and the ring waits for it as that of Corosync does. Must be set on all nodes, and cannot be no together with silence.
            idle_strategy | word | | waiting | waiting, yielding, backoff, parking, busy_spin | What the ring loop does while idle: waiting yields a few times, then sleeps until a frame arrives; busy_spin has the lowest latency and occupies one core for each node; parking uses the least CPU time.
            fencing | word | | none | none, external | Whether an external mechanism fences lost nodes, on which some quorum options rely. With external, leases, locks and singletons need only quorum; otherwise a majority.
            data_destination | word | | multi_destination | multi_destination, multicast | Whether a data frame is sent once to each node or once to a multicast group.
            keep | word | | no | yes, no | Whether totemic node holds a replica of every map, lock table, queue and topic of its cluster. Has no effect on a node that is embedded in an application. Needs a quorum provider, unless there is only one node.
            client_lease | u32 | ms | 5000 | 0..60000 | The longest lease that keepers give a client on its locks; 0 for at most 2 s. Only a keeper uses it, and a majority of the nodes must have it. Too small: a stall of a client ends its lead, and the command of totemic lock. Too large: a new election, and all locks after a restart of the cluster, wait that much longer.
            aeron_dir | string | | | | Directory of the media driver; empty for a private one.
            corosync_clients | word | | auto | auto, yes, no | Whether programs that use Corosync's client libraries, such as Pacemaker, can connect on this host; with auto they can if the node runs as root. Only one process in a network namespace can serve them.
            """;

    /**
     * Name, type, range or words (empty for the full range of the type), reason; a line in brackets starts a section.
     */
    private static final String RECOGNISED = """
            [totem]
            nodeid | u32 | | obsolete; ids come from nodelist.node
            threads | u32 | | obsolete; there are no encryption threads
            rrp_problem_count_mcast_threshold | u32 | | links are judged by pings, not by counts of messages
            vsftype | string | | obsolete; there is no filter before votequorum
            downcheck | u32 | 0, 30..1000000000 | the transport keeps its socket when an interface goes down, and needs no check to use it again
            ip_version | word | ipv4, ipv6, ipv4-6, ipv6-4 | a node takes the first address of its name that its host has, IPv4 before IPv6
            ip_dscp | string | | the transport does not mark its datagrams
            block_unlisted_ips | bool | | frames of unknown nodes are always dropped
            knet_pmtud_interval | u32 | | there is no knet
            knet_mtu | u32 | | there is no knet
            knet_compression_model | string | | there is no knet
            knet_compression_threshold | u32 | | there is no knet
            knet_compression_level | i32 | | there is no knet

            [totem.interface]
            bindnetaddr | string | | addresses come from nodelist.node
            broadcast | string | | the transport has no broadcast
            knet_transport | string | | there is no knet

            [quorum]
            cancel_wait_for_all | u8 | | a command, not a setting; send it to the running node
            leaving_timeout | u32 | | obsolete; Corosync reads it but does not use it

            [quorum.device]
            master_wins | u8 | | Corosync reads it but does not use it

            [logging]
            fileline | string | | the log layout is fixed
            function_name | string | | the log layout is fixed
            blackbox | string | | the flight recorder is always on
            tags | string | | obsolete; there are no trace tags

            [logging.logger_subsys]
            tags | string | | obsolete; there are no trace tags

            [system]
            qb_ipc_type | word | native, shm, socket | clients are always served over shared memory
            sched_rr | word | yes, no | the JVM does not set the scheduling of its threads
            priority | string | | the JVM does not set the scheduling of its threads
            move_to_root_cgroup | word | yes, no, auto | the JVM does not move itself between control groups
            allow_knet_handle_fallback | word | yes, no | there is no knet
            """;

    private KeyTable() {}

    static List<ConfigSection> sections() {
        return SECTIONS.lines()
                .map(KeyTable::cells)
                .map(cells -> new ConfigSection(cells.get(0), cells.get(1)))
                .toList();
    }

    static List<ConfigKey> keys() {
        final List<ConfigKey> keys = new ArrayList<>();
        String section = "";
        for (final String row : EFFECTIVE.lines().toList()) {
            if (row.startsWith("[")) {
                section = row.substring(1, row.length() - 1);
            } else if (!row.isEmpty()) {
                final List<String> cells = cells(row);
                final ConfigType type = ConfigType.of(cells.get(1));
                keys.add(new ConfigKey(
                        section, cells.get(0), type, cells.get(2), cells.get(3), cells.get(4), cells.get(5), true));
            }
        }
        for (final String row : RECOGNISED.lines().toList()) {
            if (row.startsWith("[")) {
                section = row.substring(1, row.length() - 1);
            } else if (!row.isEmpty()) {
                final List<String> cells = cells(row);
                final ConfigType type = ConfigType.of(cells.get(1));
                final String range = cells.get(2).isEmpty() ? type.wholeRange() : cells.get(2);
                keys.add(new ConfigKey(section, cells.get(0), type, "", "", range, cells.get(3), false));
            }
        }
        return List.copyOf(keys);
    }

    private static List<String> cells(final String row) {
        return List.of(row.split("\\|", -1)).stream().map(String::strip).toList();
    }
}
