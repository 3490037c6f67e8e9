// site_storage.ts -- what a page of the site keeps in the browser. Each site on a host has separate values.
// A browser may refuse any access to its storage, and the page must work without it.

const keyOf = (name: string): string => `slotscope ${new URL(".", location.href).pathname} ${name}`;

export function readStored(name: string): string | null {
  try {
    return localStorage.getItem(keyOf(name));
  } catch {
    return null;
  }
}

/** Stores a value, and returns whether that succeeded. */
export function store(name: string, value: string): boolean {
  try {
    localStorage.setItem(keyOf(name), value);
    return true;
  } catch {
    return false;
  }
}

/** Removes all stored values whose names begin with the prefix. */
export function removeStored(prefix: string): void {
  try {
    for (const key of Object.keys(localStorage)) if (key.startsWith(keyOf(prefix))) localStorage.removeItem(key);
  } catch {
    // If the browser refuses access, there is nothing to remove.
  }
}
