/**
 * Stories of lab 8 are read as people save them, and mistakes are told with their lines.
 */
import {expect} from 'chai';
import {
  readEvents, readTopology, StoryMistake,
} from '../../../../harness/protocols/global-snapshots/story-file';

const TOP = '3\nN1 1\nN2 0\nN3 4\nN1 N2\nN2 N1\nN1 N3\n';
const EVENTS = 'send N1 N2 1\nsnapshot N2\ntick 3\n';

const file = (name: string, text: string | Buffer) => ({name, bytes: Buffer.from(text)});
const top = (text: string | Buffer) => readTopology(file('a.top', text));
const events = (text: string | Buffer) => readEvents(file('b.events', text), top(TOP));

function mistakeIn(read: () => unknown): string {
  try {
    read();
  } catch (error) {
    if (error instanceof StoryMistake) return error.message;
    throw error;
  }
  return 'none';
}

describe('a story in files', () => {
  it('has servers, links and events', () => {
    expect(top(TOP)).to.deep.equal({
      tokens: {N1: 1, N2: 0, N3: 4}, links: [['N1', 'N2'], ['N2', 'N1'], ['N1', 'N3']],
    });
    expect(events(EVENTS)).to.deep.equal([
      {kind: 'send', line: 1, from: 'N1', to: 'N2', count: 1},
      {kind: 'snapshot', line: 2, server: 'N2'}, {kind: 'tick', line: 3, ticks: 3},
    ]);
  });

  const asSaved: Readonly<Record<string, (text: string) => string | Buffer>> = {
    'with a byte order mark': text => `\uFEFF${text}`,
    'with ends of lines of Windows': text => text.replaceAll('\n', '\r\n'),
    'with ends of lines of old Macs': text => text.replaceAll('\n', '\r'),
    'with two bytes for a character': text => Buffer.from(`\uFEFF${text}`, 'utf16le'),
    'as big-endian UTF-16': text => Buffer.from(`\uFEFF${text}`, 'utf16le').swap16(),
    'with tabs, and blanks behind lines': text =>
      text.replaceAll(' ', '\t ').replaceAll('\n', ' \t\n'),
    'without a last end of line': text => text.trimEnd(),
    'with comments and empty lines': text => `# Ours\n\n${text.replaceAll('\n', '# so\n#\n')}`,
  };
  for (const [how, saved] of Object.entries(asSaved)) {
    it(`is read ${how}`, () => {
      expect(top(saved(TOP))).to.deep.equal(top(TOP));
      const withoutLines = (all: ReturnType<typeof events>) =>
        all.map(one => ({...one, line: 0}));
      expect(withoutLines(events(saved(EVENTS)))).to.deep.equal(withoutLines(events(EVENTS)));
    });
  }

  it('may have its events in capitals, and a tick without a number', () => {
    expect(events('SNAPSHOT N1\nTick')).to.deep.equal([
      {kind: 'snapshot', line: 1, server: 'N1'}, {kind: 'tick', line: 2, ticks: 1},
    ]);
  });

  const wrongTops: Readonly<Record<string, string>> = {
    '': 'a.top has no servers: its first line says how many there are',
    'N1 1': 'a.top:1: "N1 1" is not the number of servers, 1 to 100, which must be on the first ' +
      'line',
    '0': 'a.top:1: "0" is not the number of servers, 1 to 100, which must be on the first line',
    '2\nN1 1': 'a.top:1: the file announces 2 servers, but 1 of them has no line such as "S1 10"',
    '1\nN1 -1':
      'a.top:2: "N1 -1" is not a server: a server\'s line has a name and its tokens, such as "S1 ' +
        '10"',
    '2\nN1 1\nN1 2': 'a.top:3: there is a server N1 already',
    '1\n__proto__ 1': 'a.top:2: "__proto__" is not a valid server name: use letters and digits',
    '1\nN1 1\nN2 1': 'a.top:3: there is no server N2: there are N1',
    '1\nN1 1\nN1': 'a.top:3: "N1" is not a link: a link\'s line has two servers, such as "S1 S2"',
    '1\nN1 1\nN1 N1': 'a.top:3: a link leads from N1 to itself',
    '2\nN1 1\nN2 1\nN1 N2\n\nN1 N2': 'a.top:6: there is a link from N1 to N2 already',
  };
  const wrongEvents: Readonly<Record<string, string>> = {
    '': 'b.events takes no snapshot: add a line such as "snapshot S1"',
    'sned N1 N2 1': 'b.events:1: "sned" is not an event: use send, snapshot or tick',
    'send N1 N2': 'b.events:1: "send N1 N2" is not of the form "send S1 S2 3"',
    'send N1 N2 0': 'b.events:1: "send N1 N2 0" is not of the form "send S1 S2 3"',
    'send N1 N4 1': 'b.events:1: there is no server N4: there are N1, N2, N3',
    'send N3 N1 1': 'b.events:1: there is no link from N3 to N1',
    'tick 0': 'b.events:1: "tick 0" is not of the form "tick" or "tick 5"',
    'snapshot': 'b.events:1: "snapshot" is not of the form "snapshot S1"',
    'tick\nsnapshot N3':
      'b.events:2: a snapshot that begins at N3 never ends, because no links lead from there to N1',
  };
  for (const [text, says] of Object.entries(wrongTops)) {
    it(`is told what is wrong: ${says}`, () => expect(mistakeIn(() => top(text))).to.equal(says));
  }
  for (const [text, says] of Object.entries(wrongEvents)) {
    it(`is told what is wrong: ${says}`, () => {
      expect(mistakeIn(() => events(text))).to.equal(says);
    });
  }
});
