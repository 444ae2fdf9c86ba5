/**
 * The acceptor: when it takes part in a ballot, and when it accepts a value.
 */
import {table} from '../../harness/protocols/paxos';
import {lab, section} from '../../harness/scenario';
import {accept, accepted, expectAnswer, prepare, promised, refused} from './messages';
import type {Conversation} from './messages';
import {acceptorPasts} from './pasts';

const options = {servers: 3, played: ['S2', 'S3']};

lab(9, 'paxos', () => {
  section('the acceptor', 'promises', () => {
    const rows: readonly Conversation[] = [
      {
        because: 'it has made no promise yet',
        heard: [], asked: prepare(2), answers: [promised(2)],
      },
      {
        because: 'the ballot is later than the one it has promised',
        heard: [prepare(2)], asked: prepare(3), answers: [promised(3)],
      },
      {
        because: 'it has promised itself to a later ballot',
        heard: [prepare(3)], asked: prepare(2), answers: [refused(2, 3)],
      },
      {
        because: 'it tells what it has accepted',
        heard: [prepare(2), accept(2, 'milk')], asked: prepare(3), answers: [promised(3, '2:milk')],
      },
      {
        because: 'of two proposals it tells the one of the later ballot',
        heard: [accept(2, 'milk'), accept(3, 'water')], asked: prepare(5),
        answers: [promised(5, '3:water')],
      },
      {
        because: 'it has accepted ballot 9, and refused ballot 3',
        heard: [accept(9, 'milk'), accept(3, 'water')], asked: prepare(11),
        answers: [promised(11, '9:milk')],
      },
      {
        because: 'to accept is also a promise',
        heard: [accept(9, 'milk')], asked: prepare(3), answers: [refused(3, 9)],
      },
    ];

    table('an acceptor answers a Prepare', {
      ...options, points: 1, name: 'prepare', pastsBefore: acceptorPasts,
      about: ['keeps-the-contract'],
    }, rows, ({paxos}, row) => expectAnswer(paxos, row));
  });

  section('the acceptor', 'accepts', () => {
    const rows: readonly Conversation[] = [
      {
        because: 'it is the ballot that it has promised itself to',
        heard: [prepare(2)], asked: accept(2, 'milk'), answers: [accepted(2)],
      },
      {
        because: 'it need not have heard the Prepare',
        heard: [prepare(2)], asked: accept(3, 'milk'), answers: [accepted(3)],
      },
      {
        because: 'it has promised itself to a later ballot',
        heard: [prepare(3)], asked: accept(2, 'milk'), answers: [refused(2, 3)],
      },
      {
        because: 'a later ballot may have another value',
        heard: [accept(2, 'milk'), prepare(3)], asked: accept(3, 'water'), answers: [accepted(3)],
      },
      {
        because: 'it has accepted that, and the answer may be lost',
        heard: [accept(2, 'milk')], asked: accept(2, 'milk'), answers: [accepted(2)],
      },
      {
        because: 'to accept is also a promise',
        heard: [accept(9, 'milk')], asked: accept(3, 'water'), answers: [refused(3, 9)],
      },
    ];

    table('an acceptor answers an Accept', {
      ...options, points: 0.8, name: 'accept', pastsBefore: acceptorPasts,
      about: ['keeps-the-contract'],
    }, rows, ({paxos}, row) => expectAnswer(paxos, row));
  });
});
