/**
 * What a candidate is, whom it asks, and which votes count.
 *
 * Paper: §5.2; Figure 2, "Rules for Servers", candidates.
 */
import {lab, section, table} from '../../harness/scenario';
import {expectAskedAgain} from './asking-again';
import type {AskingAgain} from './asking-again';
import {candidateOf, expectCandidacy, expectSameTermRole} from './candidacy';
import type {Candidacy, SameTerm} from './candidacy';
import {expectOutcome, follows, leads, stands} from './count';
import {candidacyPasts, countPasts, rivalPasts} from './pasts';

lab(5, 'election', () => {
  section('§5.2', 'standing for election', () => {
    const candidacies: Candidacy[] = [
      {log: '', currentTerm: 0, because: 'this is the very first election'},
      {log: '1 1 2', currentTerm: 2, because: 'its requests describe its last entry'},
      {log: '1', currentTerm: 7, because: 'its last entry is from a much earlier term'},
      {log: '1', currentTerm: 3, votedFor: 'S2',
        because: 'it voted for another server in the previous term'},
      {log: '1', currentTerm: 3, as: 'follower', because: 'it had a leader until now'},
      {log: '1', currentTerm: 3, as: 'candidate', because: 'it did not win its previous election'},
      {log: '1', currentTerm: 3, as: 'candidate', servers: 2,
        because: 'the cluster has two servers'},
    ];

    table('a candidate stands in a new term, with only its own vote', {
      points: 0.4, servers: 5, name: 'candidate', pastsBefore: candidacyPasts,
    }, candidacies, ({cluster}, row) => expectCandidacy(cluster, row), candidateOf);

    const again: AskingAgain[] = [
      {results: '',        asks: ['S2', 'S3', 'S4', 'S5'], because: 'nobody has answered yet'},
      {results: 'S2',      asks: ['S3', 'S4', 'S5'],       because: 'it has the vote of S2'},
      {results: 'S2@3',    asks: ['S2', 'S3', 'S4', 'S5'],
        because: 'the vote of S2 was for an earlier election'},
    ];

    table('a candidate can ask again for each missing vote', {
      points: 0.1, servers: 5, name: 'ask-again',
    }, again, expectAskedAgain, () => ({S1: {log: '1 2', currentTerm: 3}}));
  });

  section('§5.2', 'counting votes', () => {
    // Results of term 4, in the order they come: S2 votes for S1, !S2 refuses; @3 is of term 3.
    const counts = [
      ...leads([
        {servers: 1, results: '',              because: 'its own vote is a majority of one'},
        {servers: 2, results: 'S2',            because: 'it has 2 of 2 votes'},
        {servers: 3, results: 'S2',            because: 'it has 2 of 3 votes'},
        {servers: 4, results: 'S2 S4',         because: 'it has 3 of 4 votes'},
        {servers: 5, results: 'S2 S4',         because: 'it has 3 of 5 votes'},
        {servers: 7, results: 'S2 S4 S7',      because: 'it has 4 of 7 votes'},
        {servers: 3, results: '!S2 S3',        because: 'it can still win after a refusal'},
        {servers: 5, results: '!S2 !S3 S4 S5', because: '3 of 5 votes win despite two refusals'},
        {servers: 3, results: '!S2@3 S3',
          because: 'a refusal from an earlier term is ignored'},
        {servers: 3, results: 'S2 !S3',        because: 'it stays leader after a late refusal'},
      ]),
      ...stands([
        {servers: 2, results: '',              because: '1 of 2 votes is not a majority'},
        {servers: 4, results: 'S2',            because: '2 of 4 votes are not a majority'},
        {servers: 5, results: 'S2',            because: '2 of 5 votes are not a majority'},
        {servers: 6, results: 'S2 S4',         because: '3 of 6 votes are not a majority'},
        {servers: 5, results: 'S2 S2 S2',      because: 'a duplicated vote counts only once'},
        {servers: 3, results: '!S2',           because: 'it stays a candidate after a refusal'},
        {servers: 5, results: '!S2 !S3 S4',    because: 'refusals are not votes'},
        {servers: 3, results: 'S2@3 S3@3',     because: 'votes from an earlier term do not count'},
        {servers: 5, results: 'S2 S3@3',       because: 'one of two votes is from an earlier term'},
      ]),
      ...follows([
        {servers: 3, results: '!S2@9',         because: 'a later term makes it a follower'},
        {servers: 5, results: '!S2@9 S3 S4',   because: 'votes do not count after it steps down'},
        {servers: 3, results: 'S2 !S3@9',      because: 'a later term ends its leadership too'},
      ]),
    ];

    table('a candidate leads once a majority has voted for it', {
      points: 1, name: 'count', pastsBefore: countPasts, about: ['counts-its-own-term'],
    }, counts, ({cluster}, row) => expectOutcome(cluster, row), () => ({
      S1: {log: '1 2', currentTerm: 3},
    }));
  });

  section('§5.2', 'two candidates in one term', () => {
    const rows: SameTerm[] = [
      {as: 'candidate', log: '1 1', because: 'a candidate refuses an equal log'},
      {as: 'candidate', log: '1 1 2', because: 'a candidate refuses even a newer log'},
      {as: 'leader', log: '1 1', because: 'a leader refuses an equal log'},
      {as: 'leader', log: '1 1 2', because: 'a leader refuses even a newer log'},
      {as: 'candidate', log: '1 1', earlier: true, because: 'a candidate gets an old request'},
      {as: 'leader', log: '1 1 2', earlier: true, because: 'a leader gets an old request'},
    ];

    table('a candidate or leader does not vote in its own or an earlier term', {
      points: 0.5, servers: 3, name: 'rival', pastsBefore: rivalPasts,
    }, rows, ({cluster}, row) => expectSameTermRole(cluster, row), () => ({
      S1: {log: '1 1', currentTerm: 3},
    }));
  });
});
