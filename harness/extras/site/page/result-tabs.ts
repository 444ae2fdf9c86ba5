/**
 * The tabs of the pane under the editor.
 *
 * Read next: labs.html; panes.ts.
 */
import {byId} from '../../../tutor/player/page/elements';
import {showPane} from './panes';

const TABS = ['problem', 'steps', 'console', 'output'] as const;
const MOVES_BY_KEY: Readonly<Record<string, number>> = {ArrowRight: 1, ArrowLeft: -1};

export type ResultTab = typeof TABS[number];

export function startResultTabs(): void {
  for (const [position, name] of TABS.entries()) {
    const tab = byId(`${name}-tab`);
    tab.onclick = () => selectResultTab(name);
    tab.onkeydown = ({key}) => {
      const move = MOVES_BY_KEY[key];
      if (move === undefined) return;
      const neighbour = TABS.at((position + move) % TABS.length)!;
      selectResultTab(neighbour);
      byId(`${neighbour}-tab`).focus();
    };
  }
  selectResultTab('problem');
}

/** A phone also switches to the result, so call this only for something that the student asked. */
export function showResultTab(name: ResultTab): void {
  selectResultTab(name);
  showPane('result');
}

export function selectResultTab(chosen: ResultTab): void {
  for (const name of TABS) {
    const isChosen = name === chosen;
    byId(name).hidden = !isChosen;
    byId(`${name}-tab`).ariaSelected = String(isChosen);
    byId(`${name}-tab`).tabIndex = isChosen ? 0 : -1;
  }
}

export function labelResultTab(name: ResultTab, text: string): void {
  byId(`${name}-tab`).textContent = text;
}
