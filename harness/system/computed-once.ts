/**
 * Remembers a value that cannot change while a process runs, such as a digest of the kit's files.
 *
 * Modules have no variables of their own, so that one run cannot influence the next.
 */
export function computedOnce<Value>(compute: () => Value): () => Value {
  let known: {readonly value: Value} | undefined;
  return () => (known ??= {value: compute()}).value;
}
