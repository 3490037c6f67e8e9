// hand_in_form.ts -- the student's name and the button Hand in, on an end card and on the start screen.
import { button, element, setText } from "./dom";

const NAME_HINT = "Your name or student number";
const NAME_LENGTH_MAX = 66; // characters; at three bytes each, they fit HAND_IN_NAME_MAX

/** Returns the message after a download. It warns in a frame, because a sandboxed one may drop a download silently. */
export function downloadSentence(name: string): string {
  const advice = window.parent === window ? "" : " If it is missing, the page around this one blocks downloads.";
  return `Look for ${name} in your downloads, and give it to your teacher.${advice}`;
}

/** The hand-in form. It is not a <form> element, which a sandboxed frame would not submit. */
export class HandInForm {
  readonly root = element("div", "hand-in");
  private readonly name = element("input", "own-keys");
  private readonly message = element("p", "");

  constructor(rename: (name: string) => void, handIn: (name: string) => void) {
    const { name } = this;
    const submit = (): void => {
      handIn(name.value);
      if (name.value.trim() === "") name.focus();
    };
    Object.assign(name, { placeholder: NAME_HINT, ariaLabel: NAME_HINT, maxLength: NAME_LENGTH_MAX });
    Object.assign(name, { autocomplete: "name", spellcheck: false, dir: "auto" });
    name.addEventListener("input", () => rename(name.value));
    name.addEventListener("keydown", ({ key, isComposing }) => key === "Enter" && !isComposing && submit());
    this.message.setAttribute("role", "status");
    this.root.append(name, button("Hand in", submit), this.message);
  }

  showName(name: string): void {
    if (document.activeElement !== this.name) this.name.value = name;
  }

  showMessage(text: string, hasFailed: boolean): void {
    setText(this.message, text);
    this.message.classList.toggle("failed", hasFailed);
  }
}
