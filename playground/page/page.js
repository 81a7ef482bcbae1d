// Polls for changes, follows the live comment, and sends the user's actions.
const [cluster, follow, form, notice] = ["cluster", "follow", "say", "notice"].map((id) => document.getElementById(id));
const stopped = "The demo has stopped. Start it again with npm start.";

// The HTML that each element arrived with, before the user expanded anything.
const sources = new WeakMap([...document.querySelectorAll("[id] > *")].map((one) => [one, one.outerHTML]));
let tag = "";
let liveId = "";
let isFollowing = true;
let isSending = false;

async function poll() {
  try {
    const answer = await fetch("/parts", { headers: { "if-none-match": tag } });
    if (notice.textContent === stopped) location.reload();
    if (answer.status === 200) {
      tag = answer.headers.get("etag");
      show(await answer.json());
    }
  } catch {
    notice.textContent = stopped;
  }
  setTimeout(poll, 250);
}

function show(parts) {
  const changed = Object.entries(parts).flatMap(([id, html]) => update(document.getElementById(id), html));
  const live =
    changed.findLast((one) => one.matches("article.bot, .review")) ??
    changed.find((one) => one.matches("article:last-of-type"));
  if (live === undefined || isAboveLiveAnswer(live)) return;
  liveId = live.id;
  if (isFollowing) showLive();
  else follow.hidden = false;
}

// The end of a merge's sync also edits its plan. The result below that is what the user waits for.
function isAboveLiveAnswer(element) {
  const answers = [...document.querySelectorAll("article.bot")];
  return answers.includes(element) && answers.indexOf(element) < answers.findIndex(({ id }) => id === liveId);
}

// Replaces only the children that have changed, and returns them. The others keep their focus and selection.
function update(part, html) {
  const template = Object.assign(document.createElement("template"), { innerHTML: html });
  const old = [...part.children];
  const focused = old.find((one) => one.contains(document.activeElement));
  const fresh = [...template.content.children];
  for (const one of old.slice(fresh.length)) one.remove();
  const changed = fresh.filter((one, index) => sources.get(old[index]) !== one.outerHTML);
  for (const one of changed) {
    sources.set(one, one.outerHTML);
    const same = old.find(({ id }) => id !== "" && id === one.id);
    if (same) keepFolds(same, one);
    const before = old[fresh.indexOf(one)];
    if (before) before.replaceWith(one);
    else part.append(one);
  }
  if (focused?.isConnected === false) {
    (part.querySelector(`article[id="${focused.id}"]`) ?? part).focus({ preventScroll: true });
  }
  return changed;
}

function keepFolds(from, to) {
  const foldsOf = (element) => [...element.querySelectorAll("summary")];
  const were = new Map(foldsOf(from).map(({ textContent, parentElement }) => [textContent, parentElement.open]));
  for (const { textContent, parentElement: fold } of foldsOf(to)) fold.open = were.get(textContent) ?? fold.open;
}

function showLive() {
  const live = document.getElementById(liveId);
  const review = live?.querySelector(".review");
  const command = live?.previousElementSibling;
  const hasRoom = innerWidth > innerHeight && command?.matches("article:not(.bot)") && command.offsetHeight < 150;
  (hasRoom ? command : live)?.scrollIntoView({ block: "start" });
  review?.scrollIntoView({ block: "nearest" });
  // The focus goes next to the button, so that a second Enter doesn't approve by accident.
  if (!form.contains(document.activeElement)) review?.focus({ preventScroll: true });
}

function startFollowing() {
  isFollowing = true;
  follow.hidden = true;
}

// Returns true if the server accepted the action.
async function send(path, fields) {
  if (isSending) return false;
  isSending = true;
  liveId = "";
  startFollowing();
  notice.textContent = path === "/restart" ? "Starting a new cluster …" : "";
  const body = JSON.stringify({ author: form.elements.author.value, ...fields });
  const answer = await fetch(path, { method: "POST", body }).catch(() => undefined);
  notice.textContent = (await answer?.text()) ?? stopped;
  isSending = false;
  return answer?.ok;
}

document.addEventListener("click", async ({ target, pointerType, detail: clicks }) => {
  const { path, form: json } = target.dataset;
  if (path === undefined || (pointerType === "mouse" && clicks > 1)) return;
  const fields = JSON.parse(json);
  if (path === "/comments/edit") {
    fields.body = prompt("Edit the comment:", fields.body);
    if (!fields.body) return;
  }
  if ((await send(path, fields)) && path === "/restart") location.assign("/");
});

form.addEventListener("submit", async (event) => {
  event.preventDefault();
  const { body } = form.elements;
  if (body.value.trim() !== "" && (await send("/comments", { body: body.value }))) body.value = "";
});

form.elements.body.addEventListener("keydown", (event) => {
  if (event.key === "Enter" && (event.ctrlKey || event.metaKey)) form.requestSubmit();
});

follow.addEventListener("click", () => {
  startFollowing();
  showLive();
});

// A user who scrolls wants to read something else.
for (const name of ["wheel", "touchmove", "keydown", "pointerdown"]) {
  document.addEventListener(name, ({ key, target }) => {
    if (name === "keydown" && (form.contains(target) || !/^(Arrow|Page|Home|End)/.test(key))) return;
    // Only the scroll bar belongs to the root element.
    if (name !== "pointerdown" || target === document.documentElement) isFollowing = false;
  });
}

new ResizeObserver(() => {
  document.documentElement.style.setProperty("--cluster-height", `${cluster.offsetHeight}px`);
}).observe(cluster);

void poll();
