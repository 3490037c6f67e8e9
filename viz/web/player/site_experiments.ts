// site_experiments.ts -- commands of the manual that open a lesson become links to its page.
import { writeAddress } from "./address";
import { escaped, numberOf, type Scenario } from "./site_html";

const OPTION = / +--(set|seed|profile|beat) ((?:[^\s'"]|'[^']*'|"[^"]*")+)/g;
const COMMAND = new RegExp(`^(?: slotscope view ([\\w-]+))?((?:${OPTION.source})*)(?: +#.*)?$`);

/** Returns the link that is equivalent to a `slotscope view` command, or null if there is none. Options without a
 * command apply to the scenario `own`. */
function addressOf(command: string, scenarios: Scenario[], own?: Scenario): string | null {
  const [, name, options = ""] = COMMAND.exec(` ${command}`) ?? [];
  const scenario = name ? scenarios.find((each) => each.name === name || numberOf(each) === Number(name)) : own;
  if (!scenario || !(name || options)) return null;
  const address = { beat: 1, seed: null as bigint | null, settings: new Map<string, string>() };
  for (const [, option, quoted] of options.matchAll(OPTION)) {
    const value = quoted!.replace(/(['"])(.*?)\1/g, "$2"),
      setting = /^([\w-]+)=(?![A-Z]+$|\.\.\.|…)(.+)$/.exec(option === "profile" ? `profile=${value}` : value);
    if (setting) address.settings.set(setting[1]!, setting[2]!);
    else if (!/^\d+$/.test(value))
      return null; // the value is a placeholder such as N, so the command cannot become a link
    else if (option === "seed") address.seed = BigInt(value);
    else address.beat = Number(value);
  }
  return `${scenario.name}.html${writeAddress(address)}`;
}

/** Turns the commands in a page into links. `own` is the scenario whose guide the page is. */
export function withExperiments(html: string, scenarios: Scenario[], own?: Scenario): string {
  const linked = (line: string): string => {
    const address = addressOf(line.replaceAll("&#39;", "'").replaceAll("&quot;", '"'), scenarios, own);
    return address ? `<a href="${escaped(address)}">${line}</a>` : line;
  };
  return html.replace(/<a .*?<\/a>|(?<=<code[^>]*>)[^<]+/gs, (text) =>
    text.startsWith("<a ") ? text : text.split("\n").map(linked).join("\n"),
  );
}
