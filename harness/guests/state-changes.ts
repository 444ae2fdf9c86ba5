/**
 * Finds the fields of a reported state that have changed, for a `changed` effect.
 *
 * Read next: own-raft/server.ts, which reports a student's state with it.
 */

export class StateChanges {
  private wholeText = '';
  private readonly textsByField = new Map<string, string | undefined>();

  /** @param constants are reported with the first state. */
  constructor(private readonly constants: object = {}) {}

  /** Undefined if the state is the same as last time. */
  since(state: object): object | undefined {
    const wholeText = JSON.stringify(state);
    if (wholeText === this.wholeText) return undefined;
    this.wholeText = wholeText;
    const fields = Object.entries({...state, ...this.constants});
    return Object.fromEntries(fields.filter(([field, value]) => {
      const text = JSON.stringify(value);
      if (this.textsByField.get(field) === text) return false;
      this.textsByField.set(field, text);
      return true;
    }));
  }
}
