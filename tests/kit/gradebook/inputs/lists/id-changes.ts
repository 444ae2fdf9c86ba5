/** The changes that spreadsheets make to an id, and that the kit can see through. */
type Change = readonly [name: string, id: string, saved: string];

export const ID_CHANGES: readonly Change[] = [
  ['lost zeros', '0041001', '41001'],
  ['a decimal point', '2026001', '2026001.0'],
  ['decimals after lost zeros', '0041001', '41001,00'],
  ['commas for thousands', '2026001', '2,026,001'],
  ['dots for thousands', '0041000', '41.000'],
  ['Swiss thousands', '2026001', '2\'026\'001'],
  ['spaces for thousands', '2026001', '2\u202f026\u202f001'],
  ['an exponent with all digits', '2026001', '2.026001E+06'],
  ['a leading apostrophe', '0041001', '\'0041001'],
  ['a formula', '0041001', '="0041001"'],
  ['digits cut off', '12345678901234567', '12345678901234500'],
  ['digits rounded', '12345678901234567', '12345678901234600'],
];
