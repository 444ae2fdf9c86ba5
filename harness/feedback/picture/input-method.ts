/**
 * Recognizes the keys with which a person composes a word, as in Chinese or Japanese.
 *
 * Enter, Escape and the arrows then belong to the input method. So every handler that acts on a key
 * in a text field asks here first.
 */

/** A key has this code if an input method has processed it. */
export const INPUT_METHOD_KEY_CODE = 229;

interface KeyPress {
  readonly isComposing: boolean;
  readonly keyCode: number;
}

/** Safari ends a composition before it sends the last key, whose `isComposing` is then false. */
export function isForInputMethod({isComposing, keyCode}: KeyPress): boolean {
  return isComposing || keyCode === INPUT_METHOD_KEY_CODE;
}
