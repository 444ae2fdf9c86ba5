/**
 * Connects a player of the site to the keys and the slider that all players share.
 *
 * Read next: feedback/picture/player-keys.ts; popup.ts, whose items have keys of their own.
 */
import {PlayerControls} from '../../../feedback/picture/player-controls.js';
import type {PlayerActions} from '../../../feedback/picture/player-keys';
import {rulesMenu} from './menus';
import {MOVES} from './moves';
import type {Player} from './player';

export type Controls = InstanceType<typeof PlayerControls>;

/** @param pageActions the actions that the page around the player adds. */
export function controlPlayer(
  player: Player, area: HTMLElement, pageActions: Partial<PlayerActions> = {},
): Controls {
  const {playback, popup, transport} = player;
  const actions: Partial<PlayerActions> = {
    playOrPause: () => playback.toggle(),
    step: direction => playback.step(direction),
    jump: place => transport.seek(place === 'start' ? 0 : Infinity),
    changeSpeed: by => transport.changeSpeed(by),
    ...pageActions,
  };
  const ownKeys = actions.openServer === undefined ? [] : ['m'];
  return new PlayerControls({
    listActions: () => actions,
    pause: () => playback.pause(),
    seek: value => transport.seek(value),
    menu: {isOpen: () => popup.isOpen, takeKey: key => pressInMenu(player, key), ownKeys},
    attempt: work => player.attempt(work),
  }, area);
}

/** These actions need the live cluster. */
export function listClusterActions(player: Player): Partial<PlayerActions> {
  return {
    takeOverOrGoBack: () => player.film === undefined ? player.goBack() : player.takeOver(),
    openServer: name => player.ringMenu.openServer(name),
    move: name => player.move(MOVES[name]),
    openRules: () => openRules(player),
  };
}

async function openRules(player: Player): Promise<void> {
  const frame = await player.latestFrame();
  if (frame === undefined || player.live?.code === 'own') return;
  player.popup.open(rulesMenu(frame), player.part('write'));
}

/** Returns whether the key is used up. */
async function pressInMenu(player: Player, key: string): Promise<boolean> {
  if (await player.popup.chooseByKey(key)) return true;
  player.popup.leave();
  if (!/^[a-z]$/.test(key)) return key === 'Escape';
  // The key was meant for the chosen server, and must not hit the leader instead.
  player.say(`That menu has no ${key.toUpperCase()} now.`);
  return true;
}
