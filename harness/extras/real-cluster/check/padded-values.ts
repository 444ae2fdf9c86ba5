/**
 * Values that are short words in a history and long ones on the wire: "v17" with dots behind it.
 *
 * Sizes differ, because code that sends only as much as fits goes wrong only where something does
 * not fit.
 */
export class PaddedValues {
  private readonly dotsByWord = new Map<string, number>();

  /** From now on this word is followed by so many dots on the wire. */
  pad(word: string, dots: number): string {
    if (dots > 0) this.dotsByWord.set(word, dots);
    return word;
  }

  onWire(word: string): string {
    return word + '.'.repeat(this.dotsByWord.get(word) ?? 0);
  }

  /** A value that lacks some of its dots, or has too many, is told as it is. */
  inHistory(value: string): string {
    const word = value.replace(/\.+$/, '');
    return this.onWire(word) === value ? word : value;
  }
}
