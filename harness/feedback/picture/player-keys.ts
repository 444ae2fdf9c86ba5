/**
 * The keys of every player: of `play`, of a saved page, of the site and of a graded page.
 *
 * Promises: a key has one meaning everywhere. A player takes the keys whose action it has, and its
 * help lists exactly those.
 * Read next: player-controls.js, which listens for them.
 */

/** A player leaves out the actions that it has no use for. */
export interface PlayerActions {
  playOrPause(): unknown;
  step(direction: 1 | -1): unknown;
  jump(place: 'start' | 'end'): unknown;
  changeSpeed(by: 1 | -1): unknown;
  toggleDetails(): unknown;
  /** Without an argument, this switches between on and off. */
  present(isWanted?: boolean): unknown;
  showKeys(): unknown;
  takeOverOrGoBack(): unknown;
  openServer(name: string): unknown;
  move(name: 'write' | 'crash' | 'cutOff' | 'timeOut' | 'split' | 'repair'): unknown;
  openRules(): unknown;
  openSituations(): unknown;
}

export interface KeyRow {
  /** These are values of KeyboardEvent.key, with letters in lower case. */
  readonly keys: readonly string[];
  /** The help shows the keys like this. By default it shows the first in upper case. */
  readonly shown?: string;
  readonly does: string;
  /** Only a player with this action has the key. `act` may call no other. */
  readonly needs: keyof PlayerActions;
  act(player: PlayerActions, key: string): unknown;
}

export const PLAYER_KEYS = {
  play: {
    keys: [' '], shown: 'Space', does: 'Play or pause',
    needs: 'playOrPause', act: player => player.playOrPause(),
  },
  forward: {
    keys: ['ArrowRight', 'PageDown'], shown: '→', does: 'Step forward (also Page Down)',
    needs: 'step', act: player => player.step(1),
  },
  back: {
    keys: ['ArrowLeft', 'PageUp'], shown: '←', does: 'Step back (also Page Up)',
    needs: 'step', act: player => player.step(-1),
  },
  jump: {
    keys: ['Home', 'End'], shown: 'Home End', does: 'Go to the beginning or the end',
    needs: 'jump', act: (player, key) => player.jump(key === 'Home' ? 'start' : 'end'),
  },
  speed: {
    keys: ['+', '=', '-'], shown: '+ −', does: 'Play faster or more slowly',
    needs: 'changeSpeed', act: (player, key) => player.changeSpeed(key === '-' ? -1 : 1),
  },
  takeOver: {
    keys: ['t'], does: 'Take a lecture over, or go back to it',
    needs: 'takeOverOrGoBack', act: player => player.takeOverOrGoBack(),
  },
  server: {
    keys: [...'123456789'], shown: '1 … 9', does: 'Open the menu of that server',
    needs: 'openServer', act: (player, key) => player.openServer(`S${key}`),
  },
  write: {
    keys: ['w'], does: 'Write a value to the leader',
    needs: 'move', act: player => player.move('write'),
  },
  crash: {
    keys: ['c'], does: 'Crash the leader',
    needs: 'move', act: player => player.move('crash'),
  },
  cutOff: {
    keys: ['x'], does: 'Cut the leader off',
    needs: 'move', act: player => player.move('cutOff'),
  },
  timeOut: {
    keys: ['e'], does: 'Let a follower start an election',
    needs: 'move', act: player => player.move('timeOut'),
  },
  split: {
    keys: ['s'], does: 'Split the cluster in two',
    needs: 'move', act: player => player.move('split'),
  },
  repair: {
    keys: ['r'], does: 'Repair all servers and links',
    needs: 'move', act: player => player.move('repair'),
  },
  rules: {
    keys: ['o'], does: 'Switch a rule off or on',
    needs: 'openRules', act: player => player.openRules(),
  },
  situations: {
    keys: ['n'], does: 'Start in a prepared situation',
    needs: 'openSituations', act: player => player.openSituations(),
  },
  details: {
    keys: ['d'], does: 'Show or hide the details',
    needs: 'toggleDetails', act: player => player.toggleDetails(),
  },
  present: {
    keys: ['p', 'Escape'], does: 'Present, or stop presenting (also Escape)',
    needs: 'present', act: (player, key) => key === 'p' ? player.present() : player.present(false),
  },
  help: {
    keys: ['?', 'h'], shown: '? H', does: 'Show these keys',
    needs: 'showKeys', act: player => player.showKeys(),
  },
} satisfies Record<string, KeyRow>;

export function availableKeys(actions: Partial<PlayerActions>): readonly KeyRow[] {
  return Object.values<KeyRow>(PLAYER_KEYS).filter(row => actions[row.needs] !== undefined);
}

export function keyLabel({keys, shown}: KeyRow): string {
  return shown ?? keys[0]!.toUpperCase();
}

/** Gives the key's label for the tooltip of a button that does the same. */
export function keyHint(name: keyof typeof PLAYER_KEYS): string {
  return keyLabel(PLAYER_KEYS[name]);
}
