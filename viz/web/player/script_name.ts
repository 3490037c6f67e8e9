// script_name.ts -- what an edited script is called, which has no file of its own.

interface Script {
  name: string;
  text?: string;
}

const findTitle = (text = ""): string | undefined => /^title\s*\(?(["'])(.{1,200}?)\1/m.exec(text)?.[2];

export const titleOf = ({ text, name }: Script): string => findTitle(text) ?? name;

/** Work is stored and graded by this name, so it must not remain that of the example from which the author began. */
export function fileNameOf({ text, name }: Script, original: Script): string {
  const words = findTitle(text)
    ?.slice(0, 60)
    .toLowerCase()
    .match(/[\p{L}\p{M}\p{N}]+/gu);
  return words && text !== original.text ? `${words.join("-")}.lua` : name;
}
