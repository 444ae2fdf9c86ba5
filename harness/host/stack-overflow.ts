/**
 * Recognizes an overflowed stack, by the words of V8, Safari or Firefox.
 *
 * Read next: faults.ts.
 */
export function isStackOverflow({message}: Error): boolean {
  return /^(Maximum call stack size exceeded\.?|too much recursion)$/.test(String(message));
}
