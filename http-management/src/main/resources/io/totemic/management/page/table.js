// A list of the node as a table, a page at a time.

import {byId, html, setText} from "./dom.js";
import {Feed} from "./feed.js";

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
  #further = [];
  #isKept = false;
  /** Counts the wishes of the user, so that the answer to an earlier one is dropped. */
  #wish = 0;
  #feed;

  /**
   * `columns` has a function for each title, which returns the content of a cell or null. The first column names a
   * row. A column without any content is left out. `notes` returns the sentences that stand below a row.
   * A list with a `noun` is counted and searched by the node, and begins with the rows that need attention. On a narrow
   * screen, a table that `isFolded` shows only those until all are asked for.
   */
  constructor({id, title, route = id, query = {}, columns, notes = () => [], noun, hasSizes, isFolded = false}) {
    this.route = route;
    this.query = noun ? {...query, attentionFirst: true} : query;
    this.columns = columns;
    this.notes = notes;
    this.noun = noun;
    this.table = html("table", {id, class: "cards"});
    this.back = html("button", {type: "button"}, "Previous page");
    this.forward = html("button", {type: "button"}, "Next page");
    this.back.onclick = () => this.#turnTo(this.#cursors.slice(0, -1));
    this.forward.onclick = () => this.#turnTo([...this.#cursors, this.#next]);
    this.unfold = html("button", {type: "button", class: "unfold", hidden: true});
    this.unfold.onclick = () => this.section.classList.remove("folded");
    this.back.hidden = this.forward.hidden = true;
    this.search = html("input", {type: "search", placeholder: "Name", "aria-label": `Search in ${title}`});
    this.order = html(
      "select",
      {"aria-label": `Order of ${title}`, hidden: !hasSizes},
      html("option", {value: "name"}, "By name"),
      html("option", {value: "size"}, "Largest first"),
    );
    this.search.oninput = this.order.onchange = () => {
      this.section.classList.remove("folded");
      this.#turnTo([""]);
    };
    this.total = html("span", {class: "total"});
    this.tools = html("p", {class: "tools", hidden: true}, this.search, this.order, this.total);
    this.section = html(
      "section",
      {"aria-label": title, hidden: true, class: isFolded && "folded"},
      html("h2", {}, title),
      this.tools,
      html("div", {class: "scroll", tabindex: 0, role: "group", "aria-label": title}, this.table),
      isFolded ? this.unfold : null,
      this.back,
      this.forward,
    );
    this.#feed = new Feed(this.section);
    byId("state").append(this.section);
  }

  /** The `further` items follow the last page. With `isKept`, the section stays although it has no rows. */
  refresh({further = [], isKept = false} = {}) {
    this.#further = further;
    this.#isKept = isKept;
    if (!this.#feed.isLoading) {
      this.#load();
    }
  }

  /** Shows that in place of the rows. */
  withhold(why) {
    if (this.section.hidden) {
      this.section.hidden = false;
      this.table.parentElement.replaceWith(why);
    }
  }

  #turnTo(cursors) {
    this.#cursors = cursors;
    // Until the page is there, nobody knows the next one.
    this.forward.disabled = true;
    this.#wish++;
    this.#load();
  }

  async #load() {
    const wish = this.#wish;
    const selection = this.noun ? {search: this.search.value, order: this.order.value} : {};
    const query = new URLSearchParams({...this.query, ...selection, limit: ROWS, cursor: this.#cursors.at(-1)});
    const page = await this.#feed.load(`cluster/${this.route}?${query}`);
    if (page !== null && wish === this.#wish) {
      this.#show(page);
    }
  }

  #show(page) {
    const search = this.search.value.toLowerCase();
    const further = this.#further.filter(({name}) => name.toLowerCase().includes(search));
    const items = page.next === null ? [...page.items, ...further.slice(0, ROWS)] : page.items;
    const total = (page.total ?? 0) + further.length;
    this.#next = page.next;
    this.back.hidden = this.#cursors.length === 1;
    this.forward.hidden = page.next === null;
    this.forward.disabled = false;
    this.forward.classList.toggle("calm", page.needingAttention <= ROWS * this.#cursors.length);
    // Once it is there, it stays: somebody may be typing in it.
    this.tools.hidden &&= !this.noun || total <= ROWS;
    this.table.parentElement.hidden = items.length === 0;
    this.section.hidden = items.length === 0 && this.back.hidden && this.tools.hidden && !this.#isKept;
    this.unfold.hidden = items.length === 0;
    setText(this.unfold, `Show all ${total.toLocaleString("en")}`);
    setText(this.total, this.#summary(total, page.needingAttention, further.length - ROWS));
    update(this.table, this.#tableOf(items));
  }

  #summary(total, needingAttention, leftOut) {
    return [
      `${total.toLocaleString("en")} ${this.noun}${total === 1 ? "" : "s"}${this.search.value ? " found" : ""}`,
      needingAttention > 0 && `${needingAttention} in need of attention, listed first`,
      leftOut > 0 && `${leftOut} on other nodes are shown only by a search`,
    ]
      .filter(Boolean)
      .join("; ");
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
