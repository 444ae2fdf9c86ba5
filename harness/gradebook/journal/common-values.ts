/**
 * Equal values kept once: most submissions pass most scenarios, and then say the same.
 *
 * Promises: what comes out equals what went in, and nobody may change it.
 * Read next: hand-ins.ts, points/settled-labs.ts, which keep a class of a thousand in memory by it.
 */
export class CommonValues {
  private readonly byText = new Map<string, object>();
  private readonly lastByName = new Map<string, object>();
  private readonly texts = new Map<string, string>();

  share<Value extends object>(value: Value): Value {
    const text = JSON.stringify(value);
    const known = this.byText.get(text) as Value | undefined;
    if (known !== undefined) return known;
    this.byText.set(text, value);
    return value;
  }

  /** Tries the last value of this name first, which spares most of the JSON texts. */
  shareNamed<Value extends {readonly name: string}>(value: Value): Value {
    const last = this.lastByName.get(value.name) as Value | undefined;
    if (last !== undefined && hasSameFields(last, value)) return last;
    const shared = this.share(value);
    this.lastByName.set(value.name, shared);
    return shared;
  }

  /** For parts of what is not equal as a whole. */
  shareText(text: string): string {
    const known = this.texts.get(text);
    if (known === undefined) this.texts.set(text, text);
    return known ?? text;
  }
}

function hasSameFields<Value extends object>(first: Value, second: Value): boolean {
  for (const key in first) if (first[key] !== second[key]) return false;
  return Object.keys(first).length === Object.keys(second).length;
}
