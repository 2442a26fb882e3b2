// Somebody without Telegram: their page, and beside it the mailbox or messenger that tells of news.

import * as api from "./api.js";
import { avatar, el, icon } from "./dom.js";

const LOOK_MS = 1500;
const LINK = /(https?:\/\/[\w.-]+(?::\d+)?(?:\/\S*)?)/u;

export class Window {
  constructor(person, board) {
    Object.assign(this, { person, board, seen: -1 });
    const { port, way, writes, path, hall } = person.window;
    // The same host as ours: its cookies are let in only there.
    const address = `http://${location.hostname}:${port}`;
    this.frame = el("iframe", { src: address + path, title: `Trang của ${person.first_name}` });
    this.list = el("div", { class: "arrivals", "data-testid": "arrivals" });
    this.side = el("div", { class: "aside", hidden: true }, this.list, writes ? this.#writer(way) : null);
    this.pageTab = this.#tab("Trình duyệt", () => this.#turn(false), "page-tab");
    this.sideTab = this.#tab(way, () => this.#turn(true), "arrivals-tab");
    this.badge = el("span", { class: "badge", hidden: true });
    this.sideTab.append(this.badge);
    const close = el("button", { type: "button", class: "round", "aria-label": "Đóng màn hình này" }, icon("close"));
    close.addEventListener("click", () => board.toggle(person.id, false));
    const words = [el("h2", { title: person.first_name }, person.first_name), el("p", {}, person.note)];
    const header = el("header", { class: "phone-header" }, avatar(person.first_name, person.id));
    header.append(el("div", { class: "phone-words" }, ...words), close);
    const tabs = el("div", { class: "chat-tabs", role: "tablist", hidden: !way }, this.pageTab, this.sideTab);
    if (hall) {
      const show = () => window.open(address + hall, "_blank", "noopener");
      header.insertBefore(el("button", { type: "button", class: "primary", "data-testid": "hall", onclick: show }, "Màn chiếu ↗"), close);
    }
    const facts = { class: "phone window", "data-testid": "column", "data-person-id": person.id };
    this.node = el("section", { ...facts, "aria-label": person.first_name }, header, tabs, this.frame, this.side);
    this.#turn(false);
  }

  #tab(words, run, testid) {
    const tab = el("button", { type: "button", role: "tab", "data-testid": testid }, el("span", {}, words));
    tab.addEventListener("click", run);
    return tab;
  }

  #turn(aside) {
    this.frame.hidden = aside;
    this.side.hidden = !aside;
    this.pageTab.setAttribute("aria-selected", String(!aside));
    this.sideTab.setAttribute("aria-selected", String(aside));
    if (aside) this.badge.hidden = true;
  }

  #writer(way) {
    const field = el("input", { "aria-label": `Nhắn trong ${way}`, placeholder: "Nhắn tin…", maxlength: 500 });
    const form = el("form", { class: "answer" }, field, el("button", { class: "round", "aria-label": "Gửi" }, icon("send")));
    form.addEventListener("submit", async (event) => {
      event.preventDefault();
      const text = field.value.trim();
      if (!text) return;
      field.value = "";
      await api.write(this.person.id, text).catch((error) => this.board.complain(error.message));
    });
    return form;
  }

  /** On their phone the browser opens; here it is the other tab, at this person's own port. */
  #link(address) {
    const link = el("a", { href: address, "data-testid": "ring-link" }, address);
    link.addEventListener("click", (event) => {
      event.preventDefault();
      const { pathname, hash } = new URL(address);
      this.frame.src = new URL(this.frame.src).origin + pathname + hash;
      this.#turn(false);
    });
    return link;
  }

  #draw({ subject, text, at, mine }) {
    const parts = text.split(LINK).map((part, index) => (index % 2 ? this.#link(part) : part));
    const time = new Date(at).toLocaleTimeString("vi", { hour: "2-digit", minute: "2-digit", timeZone: "Asia/Ho_Chi_Minh" });
    const words = el("p", { class: "words" }, ...parts);
    const head = subject ? el("b", {}, subject) : null;
    return el("div", { class: `bubble${mine ? " own" : ""}` }, head, words, el("small", {}, time));
  }

  // What the board and the poller ask of every column ------------------------------------------

  /** As a phone does: asked to wait, it takes its time; in its turn among many it must not. */
  async sync(wait) {
    const arrived = await api.arrivals(this.person.id);
    if (arrived.length !== this.seen) {
      this.list.replaceChildren(...arrived.map((each) => this.#draw(each)));
      this.list.scrollTop = this.list.scrollHeight;
      const fresh = arrived.length - Math.max(this.seen, 0);
      this.badge.textContent = String(fresh);
      this.badge.hidden = !this.side.hidden || fresh <= 0;
      this.seen = arrived.length;
    }
    if (wait) await new Promise((resolve) => setTimeout(resolve, LOOK_MS));
    return true;
  }

  interrupt() {}

  lost() {
    this.seen = -1;
  }

  async refreshChats() {}

  meet() {}

  async show() {}
}
