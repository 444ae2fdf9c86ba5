/**
 * Which statements of a file ran, and that noting it changes nothing.
 *
 * Read next: harness/host/reach.ts.
 */
import {expect} from 'chai';
import vm from 'node:vm';
import {compileText} from '../../../harness/host/compiler';
import {instrument} from '../../../harness/host/instrumenter/insertion';
import {MARKS, Reach} from '../../../harness/host/reach';

const CODE = `"use strict";
const limit = 3;
function size(n) {
  if (n < 0) return 'none';
  else if (n > limit) { n = limit; }
  for (const one of [1, 2]) n += one;
  while (n > 100) n--;
  do n++; while (n < 0);
  switch (n) { case 0: return 'zero'; default: break; }
  const double = x => x * 2;
  const object = x => ({x});
  const chosen = n > 5 ? double(n) : object(n).x;
  return n && chosen || 'nothing';
}
class Log { get last() { return 1; } add(x) { if (x) return x; return this.last; } }
const late = () => { return 'late'; };
[size(-1), size(0), size(9), new Log().add(0), new Log().add(2)].join();
`;

function run(reach: Reach | undefined): string {
  const code = instrument(CODE, reach?.marksFor('log.ts', CODE) ?? []);
  return vm.runInNewContext(code, {[MARKS]: reach?.marks}) as string;
}

describe('statements that ran', () => {
  it('are noted without a change of what the code does', () => {
    expect(run(new Reach())).to.equal(run(undefined));
  });

  it('belong to the function or method at the top of the file', () => {
    const reach = new Reach();
    reach.nextInput();
    run(reach);
    const {statements, ran} = reach.take();
    const inside = new Set(ran.map(n => statements[n]!.inside));

    expect([...inside]).to.have.members(['size', 'last', 'add']);
    expect(statements.map(statement => statement?.inside)).to.include('late');
  });

  it('belong to the methods of a class that has decorators', () => {
    const code = compileText(`
      const logged = () => {};
      export class Timing {
        constructor() {}
        @logged start() { this.#draw(); }
        #draw() { return 1; }
      }
      @logged export class Reads { read() { return 2; } }
    `, `${__dirname}/decorated.ts`);
    const reach = new Reach();
    reach.marksFor('decorated.ts', code);
    const written = reach.take().statements.filter(statement => statement?.line !== undefined);

    expect([...new Set(written.map(statement => statement!.inside))])
      .to.have.members(['logged', 'constructor', 'start', 'draw', 'read']);
  });

  it('are told for the last input, and since they were told last', () => {
    const reach = new Reach();
    reach.nextInput();
    run(reach);
    reach.nextInput();
    const {ran, ranLast} = reach.take();
    expect(ran).to.not.be.empty;
    expect(ranLast).to.deep.equal([]);
    expect(reach.take()).to.deep.include({ran: [], ranLast: []});
  });
});
