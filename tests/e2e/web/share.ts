// share.ts -- the part of a list that this commit checks, as .ci/share.sh chooses it.
import { execFileSync } from "node:child_process";
import { join } from "node:path";

export function shareOf(items: string[], parts: string, build: string): string[] {
  const chosen = execFileSync(join(build, "../.ci/share.sh"), [parts], { input: items.join("\n"), encoding: "utf8" });
  return chosen.trim().split("\n");
}
