// The replicas, queues, locks, leaders, roles and clients of the application.

import {html} from "./dom.js";
import {drawBudget, isNotable, sizeOf} from "./fill.js";
import {queueTable} from "./queues.js";
import {PagedTable} from "./table.js";
import {askForToken, NOTHING_SHOWN} from "./token.js";
import {at} from "./words.js";

const LEADERS = ["election", "singleton"];
/** A name that is longer may be broken, so that its table fits. */
const WHOLE_MAX = 24;

/** The names of the nodes by their ids. */
let names = new Map();

const nodeName = (id) => names.get(id) || `node ${id}`;
const whole = (text) => html("span", {class: text.length <= WHOLE_MAX ? "whole" : "text"}, text);
const listed = (parts) => html("span", {}, ...parts.flatMap((part, index) => (index === 0 ? [part] : [", ", part])));
/** Where a node acts for a client, the name of that client stands at the same index. */
const nodes = (ids, clients = []) =>
  ids.length === 0 ? "nobody" : listed(ids.map((id, index) => whole(clients[index] ?? nodeName(id))));
const holders = (item, ids, clients) => html("span", {}, nodes(ids, clients), item.isCurrent ? null : " (last known)");
/** A node knows the time only of grants that it has seen. */
const since = (sinceMs, isHeld) => (sinceMs ? whole(at(sinceMs)) : isHeld ? "not known to this node" : null);
const waits = (reason) => html("span", {class: "attention"}, `waits: ${reason}`);

/** An embedded node opens this table by itself. */
const tableName = (name) => (name === "totemic.default" ? "default" : name);

/** Only what is unusual. */
function remark({openOn, isServing, reason, isLeftToKeepers}) {
  if (openOn) {
    return html("span", {}, "open only on ", nodes(openOn));
  }
  return isServing ? (isLeftToKeepers ? "only keepers have it open" : null) : waits(reason);
}

function entries({size, counts, troubles}) {
  if (size === null) {
    return null;
  }
  const all = size.toLocaleString("en");
  // Counts that divide the entries read "3 vacant". Any other is a figure of its own, such as "value 41".
  const isSum = Object.values(counts).reduce((sum, count) => sum + count, 0) === size;
  const label = (name, count) => (isSum ? `${count} ${name}` : `${name} ${count}`);
  const parts = Object.entries(counts)
    .filter(([, count]) => count > 0)
    .map(([name, count]) =>
      html("span", {class: troubles.includes(name) && "attention"}, label(name, count.toLocaleString("en"))),
    );
  return parts.length === 0 ? all : listed(isSum ? parts : [all, ...parts]);
}

function leader(election) {
  if (election.openOn) {
    return html("span", {}, "known only to ", nodes(election.openOn));
  }
  const holder = holders(election, election.leader === null ? [] : [election.leader], [election.leaderClient]);
  return election.reason === "" ? holder : html("span", {}, holder, "; ", waits(election.reason));
}

const queues = queueTable(remark);
const replicas = new PagedTable({
  id: "replicas",
  title: "Replicated state",
  isFolded: true,
  query: {leaders: false, queues: false},
  noun: "state",
  hasSizes: true,
  columns: {
    Name: (replica) => (replica.kind === "locks" ? tableName(replica.name) : replica.name),
    Kind: (replica) => whole(replica.noun + (replica.isDurable ? ", durable" : "")),
    Entries: entries,
    Size: sizeOf,
    Note: remark,
  },
});
const leaders = new PagedTable({
  id: "leaders",
  title: "Leaders",
  columns: {
    Name: (election) => election.name + (election.kind === "singleton" ? " (singleton)" : ""),
    Leader: leader,
    Since: (election) => since(election.sinceMs, !election.openOn && election.leader !== null),
    "Next in line": (election) => (election.openOn ? null : nodes(election.candidates, election.candidateClients)),
  },
});
const roles = new PagedTable({
  id: "roles",
  title: "Roles",
  noun: "workload",
  isFolded: true,
  columns: {
    Workload: (role) => role.workload,
    Roles: (role) => whole(role.name),
    Active: (role) => html("span", {class: role.active.length === 0 && "attention"}, holders(role, role.active)),
    Standby: (role) => nodes(role.standby),
  },
});
const locks = new PagedTable({
  id: "locks",
  title: "Locks",
  columns: {
    Key: (lock) => lock.key || lock.table,
    Table: (lock) => (lock.key === "" ? null : whole(tableName(lock.table))),
    "Held by": (lock) =>
      html("span", {}, holders(lock, lock.holders, lock.holderClients), lock.mode === "shared" ? ", shared" : null),
    Since: (lock) => since(lock.sinceMs, lock.holders.length > 0),
    Waiting: (lock) => (lock.waiters.length === 0 ? null : nodes(lock.waiters, lock.waiterClients)),
  },
});
const STANDINGS = {orphan: "has lost", ending: "was ended by an operator, on"};
const sessions = new PagedTable({
  id: "sessions",
  title: "Clients",
  noun: "client",
  isFolded: true,
  columns: {
    Name: (client) => client.name ?? "unnamed",
    Node: ({node, standing}) =>
      standing in STANDINGS
        ? html("span", {class: "attention"}, `${STANDINGS[standing]} `, nodes([node]))
        : nodes([node]),
    Address: (client) => client.address,
    Holds: (client) => String(client.holds),
    Waits: (client) => String(client.waits),
    Leads: (client) => (client.leads.length === 0 ? null : listed(client.leads.map(whole))),
    Consumers: (client) => String(client.consumers),
    Session: (client) => client.id,
  },
});
const budget = html("p", {id: "budget", class: "budget"});
replicas.tools.before(budget);
const clients = html("p", {id: "clients", class: "budget"});
sessions.tools.before(clients);

/** Of a state that has no replica here, this node knows only the name and where it is. */
function elsewhere({kind, noun, stateName, nodes: openOn}) {
  return {kind, noun, name: stateName, openOn, size: null, usedBytes: null, counts: {}, warnings: []};
}

export function drawState({status}, sight) {
  if (sight === "ring") {
    askForToken(NOTHING_SHOWN);
    return;
  }
  names = new Map(status.nodes.map((node) => [node.nodeId, node.name]));
  drawBudget(budget, "All state together", status, "state");
  drawBudget(clients, "Memory for clients of this node", status, "clients");
  const others = status.groups.filter((group) => group.kind !== null && !group.isInternal).map(elsewhere);
  const hasStates = status.budgets.some((each) => each.name === "state" && each.usedBytes > 0);
  queues.refresh({further: others.filter(({kind}) => kind === "queue")});
  replicas.refresh({
    further: others.filter(({kind}) => kind !== "queue" && !LEADERS.includes(kind)),
    isKept: hasStates,
  });
  leaders.refresh({further: others.filter(({kind}) => LEADERS.includes(kind))});
  roles.refresh();
  if (sight !== "names") {
    locks.refresh();
  } else if (hasStates) {
    locks.withhold(askForToken("Locks are shown only with a token."));
  }
  if (sight === "prefixes") {
    sessions.withhold(askForToken("Clients are shown only with a token that may read all names.", true));
  } else {
    sessions.refresh({isKept: status.budgets.some((each) => each.name === "clients" && isNotable(each))});
  }
}
