/**
 * A memory failure names the field that grew, and trusts neither the object nor the answer.
 *
 * Read next: harness/guests/long-life/grown-field.ts.
 */
import {expect} from 'chai';
import {findGrownField} from '../../../../harness/guests/long-life/grown-field';
import {LabFailure, userOf} from '../../../../harness/world/lab-failure';
import type {World} from '../../../../harness/world/world';
import {explainLeak} from '../../../6-timing/long-life';

const TIMES = 100;

class Store {
  readonly recent: number[] = [];
  readonly byClient = new Map<string, Record<number, object>>([['C1', {}]]);
  readonly #hidden: number[] = [];

  hide(n: number): void {
    this.#hidden.push(n);
  }
}

class Server {
  readonly store = new Store();
  readonly waiting = new Set<readonly number[]>();
  readonly self = this;
}

function grownBy(step: (server: Server, n: number) => unknown): Promise<unknown> {
  const subject = new Server();
  let done = 0;
  const work = (times: number): void => {
    for (let n = 0; n < times; n++) step(subject, done++);
  };
  return findGrownField({subject, work}, TIMES, () => undefined);
}

describe('the field that grew', () => {
  it('is counted by its own items, not by their parts', async () => {
    expect(await grownBy(({waiting}, n) => waiting.add([n, n, n])))
      .to.deep.equal({className: 'Server', field: 'waiting', items: TIMES});
  });

  it('is found in another object, and through a collection that stays small', async () => {
    expect(await grownBy(({store}, n) => store.byClient.get('C1')![n] = {}))
      .to.deep.equal({className: 'Store', field: 'byClient', items: TIMES});
  });

  it('is neither a full cache nor a #private field', async () => {
    expect(await grownBy(({store}, n) => {
      store.recent[n % 40] = n;
      store.hide(n);
    })).to.equal(null);
  });

  it('is looked for without running the student\'s code', async () => {
    const refuse = (): never => { throw new Error('the search ran a getter, trap or iterator'); };
    const proxy = new Proxy({}, new Proxy({}, {get: refuse}));
    const subject = Object.defineProperty(new Server(), 'getter', {enumerable: true, get: refuse});
    Object.assign(subject, {proxy, heir: Object.create(proxy) as object});
    Object.assign(subject.waiting, {values: refuse, [Symbol.iterator]: refuse});

    expect(await findGrownField({subject, work: () => undefined}, TIMES, () => undefined))
      .to.equal(null);
  });
});

describe('the cause of a leak', () => {
  const grown = {className: 'Reads', field: 'confirmed', items: 7};
  const explain = (answer: unknown, run = (): unknown => undefined): Promise<unknown> => {
    const world: object = {call: () => ({value: JSON.stringify(answer)}), run};
    return explainLeak({world: world as World}, {
      name: 'kept', given: {}, work: '7 reads', functionsFor: ({field}) => [userOf('reads', field)],
    });
  };

  it('names the field', async () => {
    expect(await explain(grown)).to.deep.equal({origin: {
      text: 'The field confirmed of Reads holds 7 items after 7 reads.',
      functions: [userOf('reads', 'confirmed')],
    }});
  });

  it('is left out if the answer is malformed', async () => {
    const changes = [
      {field: 'a(('}, {field: 'a\nb'}, {field: 'a'.repeat(61)}, {field: ['a']}, {className: '<b>'},
      {items: '7'}, {items: -1},
    ];
    for (const answer of [null, true, 'text', ...changes.map(one => ({...grown, ...one}))]) {
      expect(await explain(answer), JSON.stringify(answer)).to.deep.equal({});
    }
  });

  it('is left out if the repeat fails', async () => {
    const fail = (): never => { throw new LabFailure({kind: 'contract', claim: 'It threw.'}); };

    expect(await explain(undefined, fail)).to.deep.equal({});
  });
});
