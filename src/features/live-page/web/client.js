// The live page's script. The server draws and escapes everything; this only puts it in place and
// sends what people press.
const MAX_SILENCE_MS = 5000;
const RECONNECT_MS = 1000;
/** A press that comes sooner was meant for the previous question. */
const SETTLE_MS = 700;

const find = (id) => document.getElementById(id);
let isOver = false;
let isSending = false;
let watchdog;

/** Changes only the nodes that differ, so that focus, selection and unfolded parts survive. */
function patch(old, fresh) {
  const wanted = [...fresh.childNodes];
  // The list of events loses lines at its start.
  const dropped = wanted[0]?.id
    ? [...old.childNodes].findIndex(({ id }) => id === wanted[0].id)
    : 0;
  for (let count = 0; count < dropped; count++) old.firstChild.remove();
  for (const [index, node] of wanted.entries()) {
    const present = old.childNodes[index];
    if (present?.open) node.open = true;
    if (present === undefined) old.append(node);
    else if (!present.cloneNode().isEqualNode(node.cloneNode())) present.replaceWith(node);
    else patch(present, node);
  }
  while (old.childNodes.length > wanted.length) old.lastChild.remove();
}

function update(region, html) {
  const template = document.createElement("template");
  template.innerHTML = html;
  const hadFocus = region.contains(document.activeElement);
  const buttons = [...template.content.querySelectorAll("[data-answer]")];
  patch(region, template.content);
  for (const button of buttons.filter(({ isConnected }) => isConnected)) {
    button.disabled = true;
    setTimeout(() => (button.disabled = false), SETTLE_MS);
  }
  if (hadFocus && !region.contains(document.activeElement)) region.focus({ preventScroll: true });
}

function showLost(isLost) {
  if (isOver) return;
  find("lost").hidden = !isLost;
  document.body.classList.toggle("lost", isLost);
}

/** The process is about to exit, so links between the reports are followed from memory. */
function becomeReport(pages) {
  isOver = true;
  let current;
  const show = (href) => {
    history.replaceState(href, "");
    if (href === current) return;
    current = href;
    // A report's own policy would outlast it, and block the next report's styles.
    document.documentElement.innerHTML = pages[href].replace(/<meta http-equiv[^>]*>/, "");
    scrollTo(0, 0);
  };
  addEventListener("popstate", ({ state }) => show(state ?? current));
  addEventListener("click", (event) => {
    const href = event.target.closest("a")?.getAttribute("href");
    if (!href?.startsWith("../")) return;
    event.preventDefault();
    if (!(href in pages)) return;
    history.pushState(href, "");
    show(href);
  });
  const [draft, label] = [find("text")?.value, find("text")?.dataset.unsent];
  show("");
  if (draft)
    document.querySelector("header").prepend(
      Object.assign(document.createElement("p"), {
        className: "alarm",
        textContent: `${label} ${draft}`,
      }),
    );
}

function connect() {
  const socket = new WebSocket(`ws://${location.host}${location.pathname}events`);
  socket.addEventListener("message", ({ data }) => {
    const { regions, pages } = JSON.parse(data);
    if (pages !== undefined) return becomeReport(pages);
    for (const [id, html] of Object.entries(regions)) update(find(id), html);
    showLost(false);
    clearTimeout(watchdog);
    watchdog = setTimeout(showLost, MAX_SILENCE_MS, true);
  });
  socket.addEventListener("close", () => {
    showLost(true);
    if (!isOver) setTimeout(connect, RECONNECT_MS);
  });
}

async function send(action, key) {
  if (isSending && action !== "stop") return;
  const [field, refusal] = [find("text"), find("refusal")];
  const text = ["note", "decision", "other", "no", "unsure"].includes(action) ? field.value : "";
  if (action === "other" && text === "") field.focus();
  isSending = true;
  try {
    const body = JSON.stringify({ action, key, text, by: find("by").value });
    const response = await fetch("act", {
      method: "POST",
      body,
      signal: AbortSignal.timeout(MAX_SILENCE_MS),
    });
    refusal.textContent = await response.text();
    if (response.ok && text !== "" && field.value.startsWith(text))
      field.value = field.value.slice(text.length);
  } catch {
    refusal.textContent = refusal.dataset.unsent;
  } finally {
    isSending = false;
  }
}

async function copy(button) {
  const code = button.previousElementSibling;
  // If the browser refuses the clipboard, the selection is ready for Ctrl-C.
  getSelection().selectAllChildren(code);
  await navigator.clipboard.writeText(code.textContent);
  button.textContent = button.dataset.copied;
}

addEventListener("click", ({ target, detail }) => {
  if (target.id === "stop") void send("stop");
  else if (target.dataset.copied) void copy(target);
  else if (target.dataset.answer && detail < 2)
    void send(target.dataset.answer, target.closest("[data-key]").dataset.key);
});
addEventListener("submit", (event) => {
  event.preventDefault();
  void send(event.submitter.value);
});
connect();
