// site_server.ts -- serves a folder on the loopback interface as a static host does: compressed, and under any path.
import { existsSync, readFileSync } from "node:fs";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { basename, extname, join } from "node:path";
import { gzipSync } from "node:zlib";

const types: Record<string, string> = {
  ".html": "text/html",
  ".css": "text/css",
  ".js": "text/javascript",
  ".png": "image/png",
  ".webp": "image/webp",
};

export interface SiteServer {
  origin: string;
  requests: { path: string; size: number }[]; // size 0: not found
  close(): void;
}

/** The folder appears under each of the paths, which end in a slash. */
export async function serveSite(folder: string, paths: string[]): Promise<SiteServer> {
  const requests: SiteServer["requests"] = [];
  const server = createServer((request, response) => {
    const path = new URL(request.url!, "http://host").pathname.replace(/\/$/, "/index.html"),
      file = join(folder, basename(path));
    const isFound = paths.some((base) => path === base + basename(path)) && existsSync(file);
    const body = isFound ? gzipSync(readFileSync(file)) : undefined;
    requests.push({ path, size: body?.length ?? 0 });
    const type = types[extname(file)] ?? "text/plain";
    if (body)
      response.writeHead(200, { "content-type": type, "content-encoding": "gzip", "cache-control": "max-age=600" });
    else response.writeHead(404);
    response.end(body);
  });
  await new Promise<void>((next) => server.listen(0, "127.0.0.1", next));
  const close = (): void => {
    server.closeAllConnections();
    server.close();
  };
  return { origin: `http://127.0.0.1:${(server.address() as AddressInfo).port}`, requests, close };
}

export const TRANSFER_MAX = 2_300_000; // bytes of a first visit
export const transferred = ({ requests }: SiteServer): number => requests.reduce((sum, { size }) => sum + size, 0);
