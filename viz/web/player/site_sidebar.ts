// site_sidebar.ts -- opens the manual's contents where they fit beside the text, and loads the search on its first use.
import { element } from "./dom";

const isWide = matchMedia("(min-width: 1000px)"); // as in site.css

function startContents(nav: HTMLElement): void {
  const fit = (): void => {
    nav.querySelector("details")!.open = isWide.matches;
    const current = nav.querySelector<HTMLElement>("[aria-current]");
    if (current && current.offsetTop + current.offsetHeight > nav.clientHeight)
      nav.scrollTop = current.offsetTop - nav.clientHeight / 2;
  };
  fit();
  isWide.addEventListener("change", fit);
}

/** The search is a script, because a page from a folder may not fetch data. site_search.ts then handles the form. */
function loadSearchOnInput(form: HTMLFormElement): void {
  const load = (): void => {
    const script = Object.assign(element("script", ""), { src: "search.js" }),
      status = form.querySelector("p")!;
    status.textContent = "The search is loading.";
    script.addEventListener("error", () => {
      status.textContent = "The search could not be loaded. Check your connection, and type again.";
      loadSearchOnInput(form);
    });
    document.head.append(script);
  };
  form.addEventListener("input", load, { once: true });
}

export function startSidebar(): void {
  const form = document.querySelector<HTMLFormElement>(".sidebar form");
  if (!form) return;
  form.hidden = false;
  form.addEventListener("submit", (event) => {
    event.preventDefault();
    form.querySelector("a")?.focus();
  });
  loadSearchOnInput(form);
  // The reader has come back from a result.
  const query = (history.state as { query?: string } | null)?.query;
  if (query)
    Object.assign(form.querySelector("input")!, { value: query }).dispatchEvent(new Event("input", { bubbles: true }));
  startContents(document.querySelector(".sidebar nav")!);
}
