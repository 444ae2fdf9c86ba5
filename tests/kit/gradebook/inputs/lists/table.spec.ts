/** Lists as spreadsheets and platforms save them: read alike, and written back byte for byte. */
import {expect} from 'chai';
import {Table} from '../../../../../harness/gradebook/inputs/lists/table';

const CLEAN = 'Name,Points\r\n"Groß, Zoë",\r\nJosé,7\r\n';
const FORM = {what: 'list.csv', isHeader: (titles: readonly string[]) => titles.includes('Points')};

function inUtf16(text: string): Buffer {
  return Buffer.from(text, 'utf16le');
}

const SAVED: Readonly<Record<string, Buffer>> = {
  'UTF-8': Buffer.from(CLEAN),
  'UTF-8 with a mark': Buffer.from(`\ufeff${CLEAN}`),
  'Windows-1252': Buffer.from(CLEAN, 'latin1'),
  'UTF-16 with a mark': inUtf16(`\ufeff${CLEAN}`),
  'UTF-16 in the other order of bytes': inUtf16(`\ufeff${CLEAN}`).swap16(),
  'accents in two parts': Buffer.from(CLEAN.normalize('NFD')),
  'empty rows': Buffer.from(CLEAN.replace('José', ',,,\r\n\r\nJosé')),
  'a title above the columns': Buffer.from(`Course 7\r\n\r\n${CLEAN}`),
  'a Markdown fence': Buffer.from(`\`\`\`csv\r\n${CLEAN}\`\`\`\r\n`),
  'its separator said': Buffer.from(`sep=;\r\n${CLEAN.replace(/,(?! )/g, ';')}`),
  'tabs': Buffer.from(CLEAN.replace(/,(?! )/g, '\t')),
  'mixed line ends': Buffer.from(CLEAN.replace('\r\n', '\n')),
  'old line ends': Buffer.from(CLEAN.replaceAll('\r\n', '\r')),
  'no last line end': Buffer.from(CLEAN.trimEnd()),
  'spaces of a web page': Buffer.from(CLEAN.replace(', Z', ',\u00a0Z')),
  'wide spaces around': Buffer.from(CLEAN.replace(/"Groß, Zoë"|José/g, '\u00a0\u3000$&')),
  'spaces around': Buffer.from(CLEAN.replace('José,7', ' José ,7')),
};

describe('a list', () => {
  for (const [how, bytes] of Object.entries(SAVED)) {
    it(`is the same with ${how}, and keeps every byte that nobody sets`, () => {
      const table = Table.read(bytes, FORM);
      expect([table.header, ...table.rows.map(({cells}) => cells)])
        .to.deep.equal([['Name', 'Points'], ['Groß, Zoë', ''], ['José', '7']]);
      expect(table.write().toString('latin1')).to.equal(bytes.toString('latin1'));
      table.set(1, table.columnOf('points'), '12.5');
      // Only the seven has changed, in whatever bytes it was written.
      const [was, is] = [bytes, table.write()].map(one => one.toString('latin1'));
      const before = was!.slice(0, was!.lastIndexOf('7'));
      expect(is!.slice(0, before.length)).to.equal(before);
      expect(is!.slice(before.length).replaceAll('\0', '')).to.equal(
        was!.slice(before.length).replaceAll('\0', '').replace('7', '12.5'));
    });
  }

  it('has a longer row where a cell behind its end is set', () => {
    const table = Table.read(Buffer.from('Name,Group,Points\nAda\nBen,b,\n'), FORM);
    table.set(0, 2, '7');
    expect(String(table.write())).to.equal('Name,Group,Points\nAda,,7\nBen,b,\n');
  });

  it('knows on which line of the file a row begins', () => {
    const text = 'Course 7\r\n\r\nName,Points\r\n"two\r\nlines",1\r\n,\r\nJosé,7\r\n';
    for (const own of [text, text.replaceAll('\r\n', '\n'), text.replaceAll('\r\n', '\r')]) {
      expect(Table.read(Buffer.from(own), FORM).rows.map(({line}) => line)).to.deep.equal([4, 7]);
    }
  });

  it('that says nothing of its letters is read with a word on it', () => {
    expect(Table.read(SAVED['Windows-1252']!, FORM).notes.join('\n')).to.equal(
      'list.csv is not in UTF-8, so it was read as Windows-1252: "Groß, Zoë", "José". If these ' +
      'letters are wrong, save it as "CSV UTF-8"');
    expect(Table.read(SAVED['UTF-16 with a mark']!, FORM).notes).to.deep.equal([]);
  });

  it('keeps the letters of Windows-1252 that Latin-1 lacks, also in a cell that is set', () => {
    const saved = (text: string): Buffer => Buffer.from(`Name,Points\n${text}\n`, 'latin1');
    const table = Table.read(saved('O\x92Hara,'), FORM);
    expect(table.cell(0, 0)).to.equal('O’Hara');
    table.set(0, 1, 'Žižek');
    expect(table.write()).to.deep.equal(saved('O\x92Hara,\x8ei\x9eek'));
  });

  it('in UTF-16 without a mark is refused, in either order of bytes', () => {
    for (const bytes of [inUtf16(CLEAN), inUtf16(CLEAN).swap16(), inUtf16('Name,Points\n')]) {
      expect(() => Table.read(bytes, FORM)).to.throw(
        'list.csv has zero bytes, like UTF-16 without a byte order mark: save it as UTF-8');
    }
  });

  it('with a row in another encoding is refused', () => {
    const withRow = (how: string) => () =>
      Table.read(Buffer.concat([SAVED[how]!, Buffer.from('René,1\n', 'latin1')]), FORM);
    expect(withRow('UTF-8 with a mark')).to.throw(
      'list.csv begins with the byte order mark of UTF-8, but not all of it is UTF-8: ');
    expect(withRow('UTF-16 with a mark')).to.throw('but not all of it is UTF-16LE: ');
    const appended = Buffer.concat([SAVED['UTF-8']!, inUtf16('Kim,1\r\n')]);
    expect(() => Table.read(appended, FORM)).to.throw('like UTF-16');
  });

  it('in Windows-1252 with a cell in UTF-8 is refused, whatever its letters are', () => {
    for (const name of ['René', 'Émile', 'Šimon', 'Groß', 'Nguyễn', 'Пётр', '王小明']) {
      const joined = Buffer.concat([SAVED['Windows-1252']!, Buffer.from(`${name},1\n`)]);
      expect(() => Table.read(joined, FORM), name).to.throw(
        'list.csv mixes two encodings: line 4 has UTF-8, but line 2 has letters that are not');
    }
  });

  it('with quotes around every cell is read, whether its titles are known or not', () => {
    const quoted = Buffer.from('"Full name","Mark"\r\n"Groß, Zoë","7"\r\n');
    const {header, rows} = Table.read(quoted, FORM);
    expect([header, rows[0]?.cells]).to.deep.equal([['Full name', 'Mark'], ['Groß, Zoë', '7']]);
  });

  it('whose letters make no words is refused, and so is a workbook', () => {
    const greek = Buffer.concat([Buffer.from('Name,Points\n'),
      Buffer.from([0xc3, 0xe9, 0xfe, 0xf1, 0xe3, 0xef, 0xf2]), Buffer.from(',1\n')]);
    expect(() => Table.read(greek, FORM)).to.throw(
      /^list\.csv, line 2: ".*" is neither UTF-8 nor Windows-1252: save the list as "CSV UTF-8"$/);
    expect(() => Table.read(Buffer.from('PK\x03\x04…'), FORM))
      .to.throw(/^list\.csv is a workbook, not a CSV file: save it as "CSV UTF-8"$/);
  });
});
