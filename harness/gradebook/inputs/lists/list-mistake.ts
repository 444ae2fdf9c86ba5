/**
 * A list that an instructor gave is not what it should be. One line says why.
 *
 * Read next: table.ts.
 */
export class ListMistake extends Error {
  override readonly name: string = 'WrongUse';
}
