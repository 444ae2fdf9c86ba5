/** `flotilla site` refuses bad input, writes only its own files, and links only what it has. */
import {expect} from 'chai';
import {unzipSync} from 'fflate';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import {parse} from 'yaml';
import {choose} from '../../../../harness/handout/choice';
import {zipOf} from '../../../../harness/handout/copy-zip';
import {root} from '../../../../harness/host/register.js';
import {readKitFile} from '../../../../harness/parts/kit-files';
import {renderPages} from '../../../../harness/extras/site/lab-pages';
import {describeSolutions} from '../../../../harness/extras/site/site-command';
import {findSiteCopy, zipSiteCopy} from '../../../../harness/extras/site/site-copy';
import {refuseInstructorsCode} from '../../../../harness/extras/site/site-files';
import {checkSiteFolder, writeSite} from '../../../../harness/extras/site/site-folder';
import {runFlotilla} from '../../../../harness/system/processes/run-command';
import {WrongUse} from '../../../../harness/system/wrong-use';

const copyOf = (texts: Record<string, string>) =>
  new Map(Object.entries(texts).map(([name, text]) => [name, Buffer.from(text)]));

describe('the site command', () => {
  let top: string;
  const at = (name: string) => path.join(top, name);
  const write = (files: Record<string, string | Buffer>) =>
    writeSite(top, new Map(Object.entries(files)));
  beforeEach(() => { top = fs.mkdtempSync(path.join(os.tmpdir(), 'flotilla site ')); });
  afterEach(() => fs.rmSync(top, {recursive: true}));

  it('takes a fresh repository, but no other folder with files', () => {
    for (const name of ['.git', 'CNAME']) fs.writeFileSync(at(name), '');
    checkSiteFolder(top);
    fs.writeFileSync(at('thesis.tex'), '');
    for (const folder of [top, at('CNAME'), at('no/site'), '']) {
      expect(() => checkSiteFolder(folder), folder).to.throw(WrongUse);
    }
  });

  it('updates and removes its own files, also after git has changed their line ends', () => {
    write({'index.html': 'old\n', 'watch/old.html': '', 'watch/edited.html': ''});
    fs.writeFileSync(at('index.html'), 'old\r\n');
    for (const name of ['mine', 'edited']) fs.writeFileSync(at(`watch/${name}.html`), 'mine');
    write({'index.html': 'new'});
    expect(fs.readFileSync(at('index.html'), 'utf8')).to.equal('new');
    expect(fs.readdirSync(at('watch'))).to.have.members(['mine.html', 'edited.html']);
  });

  it('writes nothing if it would overwrite somebody\'s text', () => {
    write({'index.html': 'old'});
    fs.writeFileSync(at('index.html'), 'mine');
    expect(() => write({'new.txt': '', 'index.html': 'new'})).to.throw(WrongUse, 'index.html');
    expect(fs.existsSync(at('new.txt'))).to.equal(false);
  });

  it('updates a binary file, unless one of its bytes has changed', () => {
    write({'kit.zip': Buffer.of(0xfd)});
    write({'kit.zip': Buffer.of(0xfe)});
    expect(fs.readFileSync(at('kit.zip'))).to.deep.equal(Buffer.of(0xfe));
    fs.writeFileSync(at('kit.zip'), Buffer.of(0xff));
    expect(() => write({'kit.zip': Buffer.of(0)})).to.throw(WrongUse, 'kit.zip');
  });

  it('needs a release of this very kit', () => {
    const copy = at('copy');
    expect(() => findSiteCopy({copy})).to.throw(WrongUse, 'no released copy');
    expect(() => findSiteCopy({copy, labs: '1'})).to.throw(WrongUse, 'only one');
    const files = copyOf({'package.json': '{"flotilla": {"role": "student", "build": "old"}}'});
    fs.writeFileSync(`${copy}.zip`, zipOf(files, 'copy'));
    expect(() => findSiteCopy({copy})).to.throw(WrongUse, 'the kit has changed');
  });
});

describe('a site', () => {
  it('opens on the cluster or on the labs, and on nothing else', async () => {
    const {code, output} = await runFlotilla(root, ['site', 'no/site', '--open-on', 'lab']);
    expect(output).to.equal('flotilla: --open-on takes play or labs, not "lab"\n');
    expect(code).to.equal(2);
  });

  it('is said to have the solutions that its zip has', () => {
    expect(describeSolutions(choose('1-5')).join()).to.include('passed the check');
    expect(describeSolutions({...choose('1-5'), withHunts: choose('3').labs}).join())
      .to.include('(hunts)');
    expect(describeSolutions(choose('1-5', ['1']))).to.deep.equal(
      ['It has the solutions of the unlocked labs: 1.']);
  });

  it('offers a zip that knows its given files, also without a release', () => {
    const files = copyOf({'tsconfig.json': '{}'});
    const zip = zipSiteCopy({title: '', choice: choose('1'), files, isReleased: false});
    expect(Object.keys(unzipSync(zip)).map(name => path.posix.basename(name)))
      .to.have.members(['tsconfig.json', '.release.json']);
  });

  it('has the same zip in every time zone', () => {
    const zoneBefore = process.env['TZ'];
    const zipIn = (zone: string) => {
      process.env['TZ'] = zone;
      return zipOf(copyOf({'README.md': ''}), 'copy');
    };
    try {
      expect(zipIn('Asia/Tokyo')).to.deep.equal(zipIn('UTC'));
    } finally {
      if (zoneBefore === undefined) delete process.env['TZ'];
      else process.env['TZ'] = zoneBefore;
    }
  });

  it('bundles no file of the instructor\'s', () => {
    for (const file of ['reference/log.ts', 'harness/grade/model/policy.ts']) {
      expect(() => refuseInstructorsCode([path.join(root, file)])).to.throw(file);
    }
  });

  it('has no dead link, and no image from another host', () => {
    const pages = renderPages(copyOf({
      'HANDOUT.md': '[a](docs/a.md#the-end) [b](gone.md) ![c](https://example.org/c.png)',
      'docs/a.md': '\uFEFF# The end\r\n',
    }), []);
    expect(pages).to.deep.equal({
      'HANDOUT.md': '<p><a href="#docs/a.md:the-end">a</a> b c</p>\n',
      'docs/a.md': '<h1 id="page-the-end">The end</h1>\n',
    });
  });

  it('is all that the workflow for GitHub Pages publishes', () => {
    const {steps} = parse(readKitFile('docs/examples/github-pages.yml')).jobs.publish;
    expect(steps.at(-3).run).to.include('flotilla.js site "$RUNNER_TEMP/site"');
    expect(steps.at(-2).with).to.deep.equal({path: '${{ runner.temp }}/site'});
  });
});
