// The replicas, locks and leaders of the application, a page at a time.

import {byId, html} from "./dom.js";
import {fetchJson} from "./live.js";

const ROWS = 20;

const nodes = (ids) => (ids.length === 0 ? "nobody" : `node ${ids.join(", ")}`);
const holders = (item, ids) => nodes(ids) + (item.isCurrent ? "" : " (last known)");

class PagedTable {
  #cursors = [""];
  #page = null;
  #isFetching = false;

  constructor(route, title, columns) {
    this.route = route;
    this.columns = columns;
    this.table = html("table", {id: route});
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
    const page = await fetchJson(`cluster/${this.route}?limit=${ROWS}&cursor=${cursors.at(-1)}`);
    if (page === null || before !== this.#cursors) {
      return;
    }
    const hasChanged = JSON.stringify(page) !== JSON.stringify(this.#page);
    this.#cursors = cursors;
    this.#page = page;
    this.back.hidden = cursors.length === 1;
    this.forward.hidden = page.next === null;
    this.section.hidden = page.items.length === 0 && this.back.hidden;
    if (hasChanged) {
      const head = Object.keys(this.columns).map((name) => html("th", {scope: "col"}, name));
      const cells = (item) => Object.values(this.columns).map((cell) => html("td", {}, String(cell(item) ?? "")));
      this.table.replaceChildren(
        html("thead", {}, html("tr", {}, ...head)),
        html("tbody", {}, ...page.items.map((item) => html("tr", {}, ...cells(item)))),
      );
    }
  }
}

const tables = [
  new PagedTable("replicas", "Replicated state", {
    Name: (replica) => replica.name,
    Kind: (replica) => (replica.isDurable ? `${replica.kind}, durable` : replica.kind),
    Size: (replica) => replica.size,
    Bytes: (replica) => replica.bytes,
    "Replica here": (replica) => (replica.isServing ? "serves" : `waits: ${replica.reason}`),
  }),
  new PagedTable("leaders", "Leaders", {
    Name: (election) => election.name,
    Kind: (election) => election.kind,
    Leader: (election) => holders(election, election.leader === null ? [] : [election.leader]),
    "Next in line": (election) => nodes(election.candidates),
  }),
  new PagedTable("locks", "Locks", {
    Table: (lock) => lock.table,
    Key: (lock) => lock.key,
    Mode: (lock) => lock.mode,
    "Held by": (lock) => holders(lock, lock.holders),
    Waiting: (lock) => nodes(lock.waiters),
  }),
];

export function drawState() {
  tables.forEach((table) => table.refresh());
}
