// A list of the node as a table, a page at a time.

import {byId, html, setText} from "./dom.js";
import {fetchJson} from "./live.js";

const ROWS = 20;

/** Replaces only what differs, so that a running figure does not end a selection of text beside it. */
function update(shown, next) {
  if (shown.isEqualNode(next)) {
    return;
  }
  const parts = [...next.children];
  if (next.matches("table, thead, tbody, tr") && parts.length === shown.children.length) {
    parts.forEach((part, index) => update(shown.children[index], part));
  } else if (next.matches("table")) {
    shown.replaceChildren(...parts);
  } else {
    shown.replaceWith(next);
  }
}

export class PagedTable {
  #cursors = [""];
  #next = null;
  #isFetching = false;
  #further = [];
  #isKept = false;

  /**
   * `columns` has a function for each title, which returns the content of a cell or null. The first column names a
   * row. A column without any content is left out. `notes` returns the sentences that stand below a row.
   * On a narrow screen, a table that `isFolded` shows only the rows that need attention until all are asked for.
   */
  constructor({id, title, route = id, query = "", columns, notes = () => [], isFolded = false}) {
    this.route = route;
    this.query = query;
    this.columns = columns;
    this.notes = notes;
    this.table = html("table", {id, class: "cards"});
    this.back = html("button", {type: "button"}, "Previous page");
    this.forward = html("button", {type: "button"}, "Next page");
    this.back.onclick = () => this.#show(this.#cursors.slice(0, -1));
    this.forward.onclick = () => this.#show([...this.#cursors, this.#next]);
    this.unfold = html("button", {type: "button", class: "unfold"});
    this.unfold.onclick = () => this.section.classList.remove("folded");
    this.section = html(
      "section",
      {"aria-label": title, hidden: true, class: isFolded && "folded"},
      html("h2", {}, title),
      html("div", {class: "scroll", tabindex: 0, role: "group", "aria-label": title}, this.table),
      isFolded ? this.unfold : null,
      this.back,
      this.forward,
    );
    byId("state").append(this.section);
  }

  /** The `further` items follow the last page. With `isKept`, the section stays although it has no rows. */
  async refresh({further = [], isKept = false} = {}) {
    this.#further = further;
    this.#isKept = isKept;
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
    const items = page.next === null ? [...page.items, ...this.#further] : page.items;
    this.#cursors = cursors;
    this.#next = page.next;
    this.back.hidden = cursors.length === 1;
    this.forward.hidden = page.next === null;
    this.table.parentElement.hidden = items.length === 0;
    this.section.hidden = items.length === 0 && this.back.hidden && !this.#isKept;
    this.unfold.hidden = items.length === 0;
    setText(this.unfold, page.next === null ? `Show all ${items.length}` : "Show all");
    update(this.table, this.#tableOf(items));
  }

  #tableOf(items) {
    const columns = Object.entries(this.columns)
      .map(([label, cell]) => ({label, cells: items.map((item) => cell(item) ?? null)}))
      .filter(({cells}) => cells.some((cell) => cell !== null));
    const rows = items.flatMap((item, row) => [
      html(
        "tr",
        {},
        ...columns.map(({label, cells}, column) =>
          column === 0
            ? html("th", {scope: "row", class: "text"}, cells[row])
            : html("td", {"data-label": label, class: cells[row] === "0" && "zero"}, cells[row]),
        ),
      ),
      ...this.notes(item).map((note) => html("tr", {}, html("td", {colspan: columns.length, class: "note"}, note))),
    ]);
    const head = columns.map(({label}) => html("th", {scope: "col"}, label));
    return html("table", {}, html("thead", {}, html("tr", {}, ...head)), html("tbody", {}, ...rows));
  }
}
