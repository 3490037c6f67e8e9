// persistence.ts -- whether the browser promises to keep the stored work (docs/howto/site.md#keep-your-work).

/** A frame may have a storage of its own that ends with the browser's session, whatever the browser has granted. */
export type StorageRisk = "none" | "eviction" | "frame";

let isGranted = false;
let request: Promise<void> | undefined;

/** Call it only once there is work, because Firefox asks the user. The API is absent without HTTPS. */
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

/** "" if the work is kept. */
export const storageWarning = (): string =>
  WARNINGS[storageRisk()] && `${WARNINGS[storageRisk()]} Hand in saves a file from which you can continue.`;
