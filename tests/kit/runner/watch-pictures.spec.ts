/** A watch serves its own pictures and no others, and does without a server that cannot listen. */
import {expect} from 'chai';
import fs from 'node:fs';
import http from 'node:http';
import os from 'node:os';
import path from 'node:path';
import sinon from 'sinon';
import {PictureHost, ServedPictures} from '../../../harness/runner/watch-pictures';
import type {PictureAddress, PictureRequest} from '../../../harness/runner/watch-pictures';
import {removeFolder} from '../../../harness/system/remove-folder.js';

function connectTo(host: PictureHost): ServedPictures {
  const pictures: ServedPictures = new ServedPictures((request: PictureRequest): void => {
    void host.take(request, (answer: PictureAddress): void => pictures.take(answer));
  });
  return pictures;
}

describe('the pictures of a watch', () => {
  let folder: string;
  let file: string;
  let host: PictureHost;
  let listen: sinon.SinonStub;

  beforeEach(() => {
    folder = fs.mkdtempSync(path.join(os.tmpdir(), 'flotilla-pictures-'));
    file = path.join(folder, 'first.html');
    fs.writeFileSync(file, 'the first run');
    host = new PictureHost();
    listen = sinon.stub(http.Server.prototype, 'listen').callThrough();
    sinon.stub(process, 'env').value({});
  });
  afterEach(() => {
    const servers = listen.thisValues as readonly http.Server[];
    sinon.restore();
    for (const server of servers) server.close().closeAllConnections();
    removeFolder(folder);
  });

  async function linkTo(picture: string): Promise<string | undefined> {
    const pictures = connectTo(host);
    await pictures.open();
    return pictures.linkTo(picture);
  }

  it('keep their link and their one server when another process runs the tests', async () => {
    expect(listen.callCount).to.equal(0);
    const link = await linkTo(file);
    expect(link).to.match(/^http:\/\/127\.0\.0\.1:\d+\/\w{32}\/\w+$/);
    expect(await linkTo(file)).to.equal(link);
    expect(listen.callCount).to.equal(1);
  });

  it('are read at each request', async () => {
    const link = (await linkTo(file))!;
    expect(await (await fetch(link)).text()).to.equal('the first run');
    fs.writeFileSync(file, 'the second run');
    expect(await (await fetch(link)).text()).to.equal('the second run');
    fs.rmSync(file);
    expect(await (await fetch(link)).text()).to.include('Save a file');
  });

  it('do not include other files of their folder', async () => {
    fs.writeFileSync(path.join(folder, 'other.html'), 'another watch');
    const link = (await linkTo(file))!;
    expect((await fetch(new URL('other.html', link))).status).to.equal(404);
  });

  it('have the forwarded address in a codespace', async () => {
    process.env['CODESPACE_NAME'] = 'mine';
    process.env['GITHUB_CODESPACES_PORT_FORWARDING_DOMAIN'] = 'example.test';
    expect(await linkTo(file)).to.match(/^https:\/\/mine-\d+\.example\.test\/\w{32}\/\w+$/);
  });

  it('have no link on a hub that does not know its name', async () => {
    process.env['JUPYTERHUB_SERVICE_PREFIX'] = '/user/kim/';
    expect(await linkTo(file)).to.equal(undefined);
  });

  it('have no link if the server cannot listen', async () => {
    listen.throws(new Error('listen EACCES'));
    expect(await linkTo(file)).to.equal(undefined);
  });
});
