/**
 * The model's rules as challenges: a switch, a hint, a demonstration, and a tick for the damage.
 *
 * Read next: challenges.ts, which decides about the ticks; ../../../../tutor/play/model/rules.ts.
 */
import {button, byId, makeTag} from '../../../../tutor/player/page/elements';
import {MODEL_RULES} from '../../../../tutor/play/model/rules';

export interface RuleListeners {
  flipSwitch(rule: string, position: 'on' | 'off'): void;
  demonstrate(rule: string): Promise<void>;
}

interface RuleState {
  readonly rulesOff: readonly string[];
  readonly solved: readonly string[];
}

interface RuleRow {
  readonly name: string;
  readonly toggle: HTMLInputElement;
  readonly tick: HTMLElement;
}

export class RuleList {
  private readonly rows: RuleRow[] = [];
  private shownKey = '';

  constructor(listeners: RuleListeners) {
    for (const {name, label, hint} of MODEL_RULES) {
      const toggle = makeTag('input', {type: 'checkbox', role: 'switch'});
      toggle.onchange = () => listeners.flipSwitch(name, toggle.checked ? 'on' : 'off');
      // Space pauses the cluster.
      toggle.onkeydown = ({key}) => {
        if (key === 'Enter') toggle.click();
      };
      const offer = button('Show me', () => listeners.demonstrate(name), 'link');
      const title = makeTag('span', {id: `rule-title-${name}`}, label);
      offer.ariaLabel = 'Show me what breaks without this rule';
      offer.setAttribute('aria-describedby', title.id);
      const tick = makeTag('b', {className: 'tick'}, '✓ Done');
      const heading = makeTag('label', {}, toggle, title);
      const help = makeTag('p', {}, tick, hint, ' ', offer);
      const reason = document.getElementById(`rule-reason-${name}`);
      reason?.setAttribute('aria-describedby', title.id);
      if (reason !== null) help.append(' · ', reason);
      byId('rule-list').append(makeTag('li', {}, heading, help));
      this.rows.push({name, toggle, tick});
    }
    this.show({rulesOff: [], solved: []});
  }

  /** A switch that the visitor has moved stays there while the cluster catches up. */
  show(state: RuleState): void {
    const key = JSON.stringify(state);
    if (key === this.shownKey) return;
    this.shownKey = key;
    const {rulesOff, solved} = state;
    const score = solved.length === 0 ? '' : ` ${solved.length} of ${MODEL_RULES.length} done.`;
    byId('rules-help').textContent = `Switch a rule off, and do damage.${score}`;
    for (const {name, toggle, tick} of this.rows) {
      toggle.checked = !rulesOff.includes(name);
      tick.hidden = !solved.includes(name);
    }
  }

  /** The next drawing sets all switches, even if the rules have not changed. */
  outdate(): void {
    this.shownKey = '';
  }
}
