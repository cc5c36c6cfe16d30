// The replicas, queues, locks, leaders, roles and clients of the application, a page at a time.

import {byId, html} from "./dom.js";
import {drawBudget, fill} from "./fill.js";
import {fetchJson} from "./live.js";
import {at, length} from "./words.js";

const ROWS = 20;

/** The names of the nodes by their ids. */
let names = new Map();

const nodeName = (id) => names.get(id) || `node ${id}`;
/** Where a node acts for a client, the name of that client stands at the same index. */
const nodes = (ids, clients = []) =>
  ids.length === 0 ? "nobody" : ids.map((id, index) => clients[index] ?? nodeName(id)).join(", ");
const holders = (item, ids, clients) => nodes(ids, clients) + (item.isCurrent ? "" : " (last known)");
const since = (item) => (item.sinceMs === null ? null : at(item.sinceMs));
const serves = (replica) => (replica.hasOnlyKeepers ? "serves; only keepers have it open" : "serves");
const waits = (reason) => html("span", {class: "attention"}, `waits: ${reason}`);

/** An embedded node opens this table by itself. */
const tableName = (name) => (name === "totemic.default" ? "default" : name);

/** The counts of a queue have a table of their own. */
function entries({kind, size, counts, troubles}) {
  const parts = Object.entries(kind === "queue" ? {} : counts)
    .filter(([, count]) => count > 0)
    .map(([name, count]) =>
      html("span", troubles.includes(name) ? {class: "attention"} : {}, `${name} ${count.toLocaleString("en")}`),
    )
    .flatMap((part, index) => [index === 0 ? ": " : ", ", part]);
  return size === null ? null : html("span", {}, size.toLocaleString("en"), ...parts);
}

class PagedTable {
  #cursors = [""];
  #page = null;
  #isFetching = false;
  #drawn = "";

  /** The first of the columns names a row. */
  constructor(route, query, title, columns, id = route) {
    this.route = route;
    this.query = query;
    this.columns = columns;
    this.table = html("table", {id, class: "cards"});
    this.back = html("button", {type: "button"}, "Previous page");
    this.forward = html("button", {type: "button"}, "Next page");
    this.back.onclick = () => this.#show(this.#cursors.slice(0, -1));
    this.forward.onclick = () => this.#show([...this.#cursors, this.#page.next]);
    this.section = html(
      "section",
      {"aria-label": title, hidden: true},
      html("h2", {}, title),
      html("div", {class: "scroll", tabindex: 0, role: "group", "aria-label": title}, this.table),
      this.back,
      this.forward,
    );
    byId("state").append(this.section);
  }

  async refresh() {
    if (!this.#isFetching) {
      this.#isFetching = true;
      await this.#show(this.#cursors);
      this.#isFetching = false;
    }
  }

  async #show(cursors) {
    const before = this.#cursors;
    const page = await fetchJson(`cluster/${this.route}?limit=${ROWS}&cursor=${cursors.at(-1)}${this.query}`);
    if (page === null || before !== this.#cursors) {
      return;
    }
    // The ages of sessions are not shown, and drawing anew would end a selection of text.
    const content = JSON.stringify([page, [...names]], (key, value) => (/ageMs$/i.test(key) ? 0 : value));
    this.#cursors = cursors;
    this.#page = page;
    this.back.hidden = cursors.length === 1;
    this.forward.hidden = page.next === null;
    this.section.hidden = page.items.length === 0 && this.back.hidden;
    if (content !== this.#drawn) {
      this.#drawn = content;
      const head = Object.keys(this.columns).map((name) => html("th", {scope: "col"}, name));
      const cells = (item) =>
        Object.entries(this.columns).map(([label, cell], column) =>
          column === 0
            ? html("th", {scope: "row", class: "text"}, cell(item))
            : html("td", {"data-label": label}, cell(item)),
        );
      this.table.replaceChildren(
        html("thead", {}, html("tr", {}, ...head)),
        html("tbody", {}, ...page.items.map((item) => html("tr", {}, ...cells(item)))),
      );
    }
  }
}

const replicas = new PagedTable("replicas", "&leaders=false", "Replicated state", {
  Name: (replica) => (replica.kind === "locks" ? tableName(replica.name) : replica.name),
  Kind: (replica) => replica.noun + (replica.isDurable ? ", durable" : ""),
  Entries: entries,
  Size: ({dropsOldest, usedBytes, limitBytes, refusals}) =>
    usedBytes === null ? null : fill(usedBytes, limitBytes, refusals, dropsOldest),
  "Replica here": (replica) => (replica.isServing ? serves(replica) : waits(replica.reason)),
});
const number = (count) => (count === undefined ? null : count.toLocaleString("en"));
const noted = (isTrouble, ...content) => html("span", isTrouble ? {class: "attention"} : {}, ...content);

/** By the name of a queue, its totals of about the last minute. */
const totals = new Map();

/** Jobs put, done and failed in a second, from the totals that this page has seen. */
function rates({name, counts}) {
  if (counts.put === undefined) {
    return null;
  }
  const now = {...counts, ms: performance.now()};
  const seen = (totals.get(name) ?? []).filter((then) => now.ms - then.ms < 60_000 && then.put <= now.put);
  totals.set(name, [...seen, now]);
  const perSecond = (key) => Number(((1000 * (now[key] - seen[0][key])) / (now.ms - seen[0].ms)).toPrecision(2));
  return ["put", "done", "failed"]
    .map((key) => `${number(counts[key])} ${key}` + (seen.length > 0 && perSecond(key) > 0 ? ` (${perSecond(key)}/s)` : ""))
    .join(", ");
}

const queues = new PagedTable(
  "replicas",
  "&kind=queue",
  "Queues",
  {
    Name: (queue) => queue.name,
    Waiting: ({counts}) => number(counts.waiting),
    Ready: ({counts}) => noted(counts.unattended > 0, number(counts.ready)),
    "Oldest ready": ({counts}) => (counts.ready > 0 ? length(1000 * counts.oldestSeconds) : null),
    Claimed: ({counts}) => number(counts.claimed),
    Dead: ({counts}) => noted(counts.dead > 0, number(counts.dead)),
    Consumers: ({counts: {consumers, failing, unattended}}) =>
      noted(failing + unattended > 0, number(consumers) + (failing > 0 ? `, ${failing} failing` : "")),
    "Next run": ({counts: {nextRunSeconds, late}}) =>
      nextRunSeconds === undefined && late === 0
        ? null
        : noted(late > 0, [nextRunSeconds && at(1000 * nextRunSeconds), late && `${late} late`].filter(Boolean).join(", ")),
    Jobs: rates,
  },
  "queues",
);
const leaders = new PagedTable("leaders", "", "Leaders", {
  Name: (election) => election.name + (election.kind === "singleton" ? " (singleton)" : ""),
  Leader: (election) =>
    html(
      "span",
      {},
      holders(election, election.leader === null ? [] : [election.leader], [election.leaderClient]),
      ...(election.reason === "" ? [] : ["; ", waits(election.reason)]),
    ),
  Since: since,
  "Next in line": (election) => nodes(election.candidates, election.candidateClients),
});
const roles = new PagedTable("roles", "", "Roles", {
  Workload: (role) => role.workload,
  Roles: (role) => role.name,
  Active: (role) => html("span", role.active.length === 0 ? {class: "attention"} : {}, holders(role, role.active)),
  Standby: (role) => nodes(role.standby),
});
const locks = new PagedTable("locks", "", "Locks", {
  Key: (lock) => lock.key || lock.table,
  Table: (lock) => (lock.key === "" ? null : tableName(lock.table)),
  "Held by": (lock) => holders(lock, lock.holders, lock.holderClients) + (lock.mode === "shared" ? ", shared" : ""),
  Since: since,
  Waiting: (lock) => nodes(lock.waiters, lock.waiterClients),
});
const STANDINGS = {orphan: "has lost", ending: "was ended by an operator, on"};
const sessions = new PagedTable("sessions", "", "Clients", {
  Name: (client) => client.name ?? "unnamed",
  Node: ({node, standing}) =>
    standing in STANDINGS
      ? html("span", {class: "attention"}, `${STANDINGS[standing]} ${nodeName(node)}`)
      : nodeName(node),
  Address: (client) => client.address,
  Holds: (client) => String(client.holds),
  Waits: (client) => String(client.waits),
  Leads: (client) => client.leads.join(", ") || null,
  Consumers: (client) => String(client.consumers),
  Session: (client) => client.id,
});
const budget = html("p", {id: "budget", class: "budget"});
replicas.section.firstChild.after(budget);

export function drawState({status}) {
  names = new Map(status.nodes.map((node) => [node.nodeId, node.name]));
  drawBudget(budget, "All state together", status, "state");
  [replicas, queues, leaders, roles, locks, sessions].forEach((table) => table.refresh());
}
