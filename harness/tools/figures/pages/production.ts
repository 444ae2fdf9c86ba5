/** The figures of the chapter "Raft in production". */
import type {Figure} from '../figure';
import type {Moment} from '../moment';
import {arrow, box, label, line} from '../sketch';
import {CUT_TOWARDS_S1, exchanges, timedOpening} from '../story-lines';

export const page = 'labs/book/production-chapter.md';

const BAR = {height: 32};

function changePartition(verb: 'cut' | 'heal'): string {
  const links = ['S1', 'S2'].flatMap(near => ['S3', 'S4', 'S5'].map(far => `${near} and ${far}`));
  return links.map(link => `${verb} ${link}`).join('\n');
}

function isAllInTerm(run: Moment, term: number): boolean {
  return run.servers(state => state.term !== term) === '';
}

export const figures: readonly Figure[] = [{
  name: 'two-sides',
  story: `lab 5, 5 servers
    the servers are the model
    # Five servers start with empty logs.
    S1 stands for election
    ${exchanges('S1', 'S2 S3 S4 S5')}
    submit tea=3 to S1
    ${exchanges('S1', 'S2 S3 S4 S5')}
    S1 sends AppendEntries
    ${exchanges('S1', 'S2 S3 S4 S5')}
    # S1 leads term 1, and has confirmed tea=3.
    ${changePartition('cut')}
    # A partition separates S1 and S2 from the other three.
    submit pie=5 to S1
    ${exchanges('S1', 'S2')}
    lose all messages
    # Ana sends pie=5 to S1. It reaches two servers of five, so she has to wait.
    S3 stands for election
    ${exchanges('S3', 'S4 S5')}
    lose all messages
    # The other three hear no heartbeats. They are a majority, and elect S3.
    submit pie=6 to S3
    ${exchanges('S3', 'S4 S5')}
    S3 sends AppendEntries
    ${exchanges('S3', 'S4 S5')}
    lose all messages
    # S3 confirms pie=6 to Ben. Each side now has a leader.
    ${changePartition('heal')}
    S1 sends AppendEntries
    ${exchanges('S1', 'S4 S2 S3 S5')}
    # The links heal. The answers to S1's next heartbeat say term 2, and S1 steps down.
    S3 sends AppendEntries
    ${exchanges('S3', 'S1 S2 S4 S5')}
    # S3 repairs the logs of S1 and S2. They lose only pie=5, which nobody had confirmed.`,
  at: 'Each side now has a leader',
  view: 'logs',
  hasConfirmed: true,
  notes: {S1: 'leads term 1, and reaches only S2', S3: 'leads term 2, and reaches S4 and S5'},
  shows: run => run.leaders === 'S1 S3' && run.holders('pie=5') === 'S1 S2' &&
    run.holders('pie=6') === 'S3 S4 S5' && run.safety.confirmedWrites === 2,
  prediction: {
    choices: {
      A: run => run.log('S3') === 'tea=3 pie=6 pie=5',
      B: run => run.holders('pie=5') === '' && run.holders('pie=6') === 'S1 S2 S3 S4 S5' &&
        run.leaders === 'S3' && !run.safety.hasLostWrite,
      C: run => run.holders('pie=6') === '',
    },
    notes: {S1: 'follows S3, and has lost pie=5', S3: 'the only leader'},
  },
}, {
  name: 'huge-term',
  story: `${timedOpening('S1')}
    cut S1 and S3
    cut S2 and S3
    submit pie=5 to S1
    run for 100 ms
    # S3 is cut off. S1 and S2 commit pie=5 without it.
    S3's timer fires
    # S3 hears no heartbeats, and stands in term 2. Its requests are lost.
    ${'lose all messages\nS3\'s timer fires\n'.repeat(54)}
    lose all messages
    # We skip ahead. S3 has stood again after every timeout, each time in a new term.
    heal S1 and S3
    heal S2 and S3
    run for 100 ms
    # The links heal. S1 learns of the later term, and steps down.
    run for 1400 ms
    # S3 cannot win, because it lacks pie=5. After a timeout, one of the others does.`,
  at: 'We skip ahead',
  view: 'both',
  notes: {S1: 'leads term 1, and S2 answers it', S3: 'has lost every election'},
  shows: run => run.leaders === 'S1' && run.holders('pie=5') === 'S1 S2' &&
    run.state('S3').term === 12,
  prediction: {
    choices: {
      A: run => run.leaders === 'S1' && run.state('S1').term === 1,
      B: run => run.leaders === 'S3',
      C: run => ['S1', 'S2'].includes(run.leaders) && run.state(run.leaders).term! > 12 &&
        run.holders('pie=5') === 'S1 S2 S3',
    },
    notes: {S3: 'follows, and has caught up'},
  },
}, {
  name: 'deaf-leader',
  story: `${timedOpening('S1')}
    ${CUT_TOWARDS_S1}
    # From now on S1 can send, but no message of S2 or S3 reaches it.
    submit pie=5 to S1
    run for 100 ms
    # Ana sends pie=5. Both followers store it, and their answers are lost.
    run for 1900 ms
    # Two seconds have passed. The heartbeats still arrive, so nobody stands, and Ana still waits.`,
  view: 'both',
  notes: {S1: 'hears no answer, so Ana waits', S2: 'hears every heartbeat'},
  shows: run => run.leaders === 'S1' && isAllInTerm(run, 1) &&
    run.holders('pie=5') === 'S1 S2 S3' && run.safety.confirmedWrites === 1,
}, {
  name: 'outage',
  story: `${timedOpening('S3')}
    cut S1 and S3
    submit pie=5 to S3
    run for 300 ms
    # The link between S1 and S3 fails. S3 and S2 are a majority, and commit pie=5.
    run for 280 ms
    # S1 hears no heartbeats, and stands in term 2.
    run for 70 ms
    # S2 refuses its vote, but moves to term 2. Its next answer makes S3 step down.
    run for 700 ms
    # After more than half a second without a leader, S3 wins term 3. S1 cannot hear it.
    run for 810 ms
    # S1 stands in term 4, and S3 has to step down again.
    run for 890 ms
    # S3 wins term 5.
    run for 510 ms
    # S1 stands in term 6, and unseats S3 for the third time.
    heal S1 and S3
    run for 1200 ms
    # The link works again. S1 hears the next leader, and catches up.`,
  at: 'for the third time',
  view: 'both',
  notes: {S1: 'cannot win, and keeps standing', S2: 'passes each new term on',
    S3: 'unseated for the third time'},
  shows: run => run.leaders === '' && isAllInTerm(run, 6) && run.holders('pie=5') === 'S2 S3',
}, {
  name: 'outage-with-trials',
  story: `${timedOpening('S3')}
    cut S1 and S3
    run for 300 ms
    # The link between S1 and S3 fails, and the timer of S1 is running down.
    run for 510 ms
    # S1 holds a trial. S2 has just heard from the leader, and says no.
    run for 1500 ms
    # S1 keeps asking, and stays in term 1. S3 hears from S2, which makes a majority.
    submit pie=5 to S3
    run for 100 ms
    # Ana sends pie=5, and S3 confirms it at once. It has led all the time.`,
  extensions: ['PreVote', 'CheckQuorum'],
  at: 'running down',
  view: 'both',
  notes: {S1: 'no longer hears the leader', S3: 'gets answers only from S2'},
  shows: run => run.leaders === 'S3' && run.holders('tea=3') === 'S1 S2 S3',
  prediction: {
    choices: {
      A: run => run.leaders === 'S3' && isAllInTerm(run, 1) && run.safety.confirmedWrites === 2,
      B: run => run.leaders === 'S1',
      C: run => run.leaders === 'S2',
    },
    notes: {S1: 'has lost every trial', S3: 'has confirmed pie=5 in term 1'},
  },
}, {
  name: 'deaf-leader-replaced',
  story: `${timedOpening('S1')}
    ${CUT_TOWARDS_S1}
    # From now on S1 can send, but no message of S2 or S3 reaches it.
    submit pie=5 to S1
    run for 100 ms
    # Ana sends pie=5. Both followers store it, and their answers are lost.
    run for 650 ms
    # S1 has had no answer for a whole election timeout. It steps down, and its heartbeats stop.
    run for 1250 ms
    # The others have elected a leader, which has committed pie=5. S1's trials change nothing.`,
  extensions: ['PreVote', 'CheckQuorum'],
  view: 'both',
  notes: {S1: 'stepped down, and stays in term 1'},
  shows: run => ['S2', 'S3'].includes(run.leaders) && run.state('S1').term === 1 &&
    run.state(run.leaders).term === 2 && run.state(run.leaders).commitIndex === 4,
}, {
  name: 'lease',
  width: 470,
  height: 250,
  shapes: [
    label('leader', {x: 14, y: 66}, 'strong'),
    label('follower', {x: 14, y: 156}, 'strong'),
    label('sends a heartbeat', {x: 90, y: 30}, 'soft'),
    line([90, 50], [90, 82]),
    line([90, 66], [190, 66]),
    box('reads without asking', {x: 190, y: 50, width: 180, ...BAR}, 1),
    label('the lease ends', {x: 370, y: 30}, 'soft middle'),
    arrow([90, 84], [136, 138]),
    arrow([144, 138], [190, 84]),
    label('a majority has answered', {x: 186, y: 112}, 'soft'),
    box('helps to elect nobody for 500 ms', {x: 140, y: 140, width: 310, ...BAR}, 2),
    line([370, 86], [370, 136]),
    label('margin', {x: 410, y: 112}, 'note middle'),
    arrow([90, 194], [450, 194]),
    label('time', {x: 14, y: 194}, 'soft'),
    label('A slow clock on the leader eats up the margin.', {x: 235, y: 226}, 'was middle'),
  ],
}];
