// persistence.ts -- whether the browser promises to keep the stored work (docs/howto/site.md#keep-your-work).

/** How the work can be lost. A frame may have its own storage, which ends with the session even if persistence is
 * granted. */
export type StorageRisk = "none" | "eviction" | "frame";

let isGranted = false;
let request: Promise<void> | undefined;

/** Asks the browser to keep the storage. Call it only once there is work, because Firefox prompts the user. The API is
 * absent without HTTPS. */
export function requestPersistence(): Promise<void> {
  request ??= (async () => {
    isGranted = await navigator.storage.persist();
  })().catch(() => undefined);
  return request;
}

export function storageRisk(): StorageRisk {
  if (window.parent !== window) return "frame";
  return isGranted ? "none" : "eviction";
}

const WARNINGS: Record<StorageRisk, string> = {
  none: "",
  eviction: "The browser may delete your work, as Safari does after seven days without a visit.",
  frame: "In a frame, the browser may delete your work when you close it.",
};

/** Returns a warning that the browser may delete the work, or "" if it will keep it. */
export const storageWarning = (): string =>
  WARNINGS[storageRisk()] && `${WARNINGS[storageRisk()]} Hand in saves a file from which you can continue.`;
