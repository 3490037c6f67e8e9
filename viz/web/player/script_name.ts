// script_name.ts -- derives the title and the file name of an edited script, which has no file of its own.

interface Script {
  name: string;
  text?: string;
}

const findTitle = (text = ""): string | undefined => /^title\s*\(?(["'])(.{1,200}?)\1/m.exec(text)?.[2];

export const titleOf = ({ text, name }: Script): string => findTitle(text) ?? name;

/** Names an edited script after its title. Work is stored and graded by file name, so it must not keep the example's
 * name. */
export function fileNameOf({ text, name }: Script, original: Script): string {
  const words = findTitle(text)
    ?.slice(0, 60)
    .toLowerCase()
    .match(/[\p{L}\p{M}\p{N}]+/gu);
  return words && text !== original.text ? `${words.join("-")}.lua` : name;
}
