// site_links.ts -- passes small values, such as the progress, to the next page of the site in the query string of
// links. This is needed because Firefox gives each file:// page its own storage, and a browser may have no storage.
import { setAddress } from "./address";

const carried = new Map<string, string>();

/** Returns a value that the link to this page carried, and removes it from the address, so that a copied link lacks
 * it. */
export function takeCarried(name: string): string | null {
  const address = new URL(location.href),
    value = address.searchParams.get(name);
  address.searchParams.delete(name);
  if (value !== null) setAddress(address.href, false);
  return value;
}

export function carry(name: string, value: string, isStored: boolean): void {
  if (isStored && location.protocol !== "file:") carried.delete(name);
  else carried.set(name, value);
}

/** Adds the values that storage cannot pass on, such as the progress, to a link to another page of this site. */
export function withCarried(href: string): string {
  const target = new URL(href),
    isInSite = href.startsWith(new URL(".", location.href).href) && target.pathname.endsWith(".html");
  if (isInSite && target.pathname !== location.pathname)
    for (const [name, value] of carried) target.searchParams.set(name, value);
  return target.href;
}

function prepareLink({ target }: Event): void {
  const link = target instanceof Element ? target.closest("a") : null;
  if (link?.href && withCarried(link.href) !== link.href) link.href = withCarried(link.href);
}

for (const type of ["click", "auxclick"]) document.addEventListener(type, prepareLink, { capture: true });
