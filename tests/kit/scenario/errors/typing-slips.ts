/**
 * Makes the slips that beginners type, at seeded places of a correct file.
 *
 * Read next: syntax-error.long.spec.ts.
 */
import ts from 'typescript';

export interface MadeSlip {
  readonly text: string;
  /** A report is right if it names one of these lines: the slip's, or its bracket's partner's. */
  readonly lines: readonly number[];
}

interface Token {
  readonly text: string;
  readonly start: number;
  readonly end: number;
  readonly line: number;
  /** The line of a bracket's partner, and for any other token its own. */
  partnerLine: number;
}

interface SlipKind {
  readonly at: RegExp;
  readonly replace: (token: string) => string;
}

const deleted = (at: RegExp): SlipKind => ({at, replace: () => ''});
const doubled = (at: RegExp): SlipKind => ({at, replace: token => token + token});
const STRING = /^'.*'$/;

export const SLIP_KINDS: Readonly<Record<string, SlipKind>> = {
  'a missing }': deleted(/^}$/),
  'a missing {': deleted(/^{$/),
  'an extra }': doubled(/^}$/),
  'an extra {': doubled(/^{$/),
  'a missing ) or ]': deleted(/^[)\]]$/),
  'a missing ( or [': deleted(/^[([]$/),
  'an extra ) or ]': doubled(/^[)\]]$/),
  'a ] for a )': {at: /^\)$/, replace: () => ']'},
  'a missing comma': deleted(/^,$/),
  'a missing closing quote': {at: STRING, replace: token => token.slice(0, -1)},
  'a missing opening quote': {at: STRING, replace: token => token.slice(1)},
  'curly quotes': {at: STRING, replace: token => `‘${token.slice(1, -1)}’`},
  'an unclosed template': {at: STRING, replace: token => `\`${token.slice(1, -1)}`},
  'an unclosed comment': {at: /^(const|return)$/, replace: token => `/* note ${token}`},
  'elif': {at: /^return$/, replace: () => 'if (a) {} elif (b) {} return'},
  'and': {at: /^&&$/, replace: () => 'and'},
  'a comment with #': {at: /^return$/, replace: () => '# the result\nreturn'},
  'a merge conflict': {
    at: /^export$/, replace: () => '<<<<<<< HEAD\nlet a;\n=======\nlet b;\n>>>>>>> main\nexport',
  },
};

/** The tokens come from TypeScript's parser, so the kit's own scanner is not its own judge. */
export class CorrectFile {
  private readonly tokens: Token[] = [];

  constructor(private readonly text: string) {
    const file = ts.createSourceFile('correct.ts', text, ts.ScriptTarget.Latest, true);
    const open: Token[] = [];
    const visit = (node: ts.Node): void => {
      if (ts.isJSDoc(node)) return;
      if (!ts.isToken(node)) return node.getChildren().forEach(visit);
      const start = node.getStart();
      const line = file.getLineAndCharacterOfPosition(start).line + 1;
      const token = {text: node.getText(), start, end: node.end, line, partnerLine: line};
      this.tokens.push(token);
      if (/^[([{]$/.test(token.text)) open.push(token);
      if (!/^[)\]}]$/.test(token.text)) return;
      const opener = open.pop()!;
      opener.partnerLine = line;
      token.partnerLine = opener.line;
    };
    visit(file);
  }

  /** @param choice any whole number. Returns undefined if the file has no place for the slip. */
  withSlip({at, replace}: SlipKind, choice: number): MadeSlip | undefined {
    const places = this.tokens.filter(token => at.test(token.text));
    const token = places[choice % places.length];
    return token && {
      text: this.text.slice(0, token.start) + replace(token.text) + this.text.slice(token.end),
      lines: [token.line, token.partnerLine],
    };
  }
}
