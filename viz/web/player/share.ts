// share.ts -- implements the button "Copy link", which puts the run, its moment and the user's work into a URL.
import { packText, setAddress, writeAddress } from "./address";
import { copyText } from "./dom";
import type { LessonFacts } from "./lesson";
import { readJson, readScriptFacts } from "./module";
import type { Playground } from "./playground";
import { fileNameOf } from "./script_name";
import type { Session } from "./session";
import { hasNodeLine } from "./twin";

/** Copies a link, and returns a message about it. In the playground, the link has the editor's text, and includes the
 * current moment only if that text is running. */
export async function copyLink(session: Session, playground: Playground | null): Promise<string> {
  const { slotscope, original, data } = session,
    isEditing = playground !== null,
    run = playground?.edited ?? session.run;
  const { text = "", seed, settings } = run,
    name = isEditing || session.isShared ? run.name : fileNameOf(run, original);
  const actions = data.examRecord ?? (isEditing ? "" : slotscope.UTF8ToString(slotscope._page_work_link()));
  // Free play counts as one beat, but only a time names its moment.
  const beat = readJson<LessonFacts>(slotscope, slotscope._page_lesson()).run ? 0 : session.beat;
  const hasScript = isEditing || data.examples !== undefined || text !== (original.text ?? "");
  // A shared lesson opens at its beginning: a later beat may reveal an answer, which then earns the student no point.
  const isForStudents = hasScript && !isEditing && beat > 0;
  const request = slotscope.UTF8ToString(slotscope._page_request());
  const hasMoment =
      playground?.isRunning !== false && (request !== "" || beat === 0 || (actions === "" && !isForStudents)),
    moment = hasMoment ? { time: slotscope._page_time(), beat: request === "" ? beat : 0, request } : {};
  const script = hasScript ? { script: await packText(text), name: name === original.name ? null : name } : {};
  const work = actions === "" ? null : await packText(actions);
  setAddress(writeAddress({ ...moment, ...script, isEditing, seed, settings, work }), false);
  const isCopied = await copyText(location.href);
  const { changes, text: withActions } = readScriptFacts(slotscope);
  const sentences = [
    isCopied ? "The link is copied." : "The link is in the address bar; copy it from there.",
    hasScript &&
      `It contains the script, the seed${hasMoment ? ", the settings and this moment" : " and the settings"}.`,
    hasScript && !isEditing && "It opens without the editor.",
    isEditing && beat > 0 && "For a link that opens without the editor, close the editor first.",
    hasScript && hasNodeLine(text) && "The script has the node IDs, addresses and host names of your cluster.",
    (work || (changes > 0 && text === withActions)) && "It contains your actions, and every line that you typed.",
    data.examRecord && "It reveals the fault of this seed.",
    !work && changes > 0 && text !== withActions && "Your manual changes are not part of it.",
  ];
  return sentences.filter(Boolean).join(" ");
}
