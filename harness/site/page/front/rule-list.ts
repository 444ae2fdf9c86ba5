/**
 * The switches of the model's rules.
 *
 * Read next: ../../../tutor/play/model/rules.ts.
 */
import {MODEL_RULES} from '../../../tutor/play/model/rules';
import {button, byId, makeTag, reportFailure} from '../elements';

export interface RuleListeners {
  switchRules(rulesOff: readonly string[]): Promise<void>;
  demonstrate(rule: string): Promise<void>;
}

interface RuleRow {
  readonly name: string;
  readonly toggle: HTMLInputElement;
  readonly offer: HTMLButtonElement;
}

export class RuleList {
  private readonly rows: RuleRow[] = [];
  private readonly usualAdvice = byId('advice').textContent;
  private shownKey = '';

  constructor(listeners: RuleListeners) {
    for (const {name, label} of MODEL_RULES) {
      const toggle = makeTag('input', {type: 'checkbox', role: 'switch'});
      const offer = button('Show me what breaks', () => listeners.demonstrate(name));
      toggle.onchange = () => reportFailure(listeners.switchRules(this.rulesOff));
      const words = makeTag('span', {}, label);
      byId('rule-list').append(makeTag('li', {}, makeTag('label', {}, toggle, words), offer));
      this.rows.push({name, toggle, offer});
    }
    this.show([], {isOwnCode: false});
  }

  get rulesOff(): readonly string[] {
    return this.rows.filter(row => !row.toggle.checked).map(row => row.name);
  }

  /** A switch that the visitor has moved stays there while the cluster catches up. */
  show(rulesOff: readonly string[], {isOwnCode}: {readonly isOwnCode: boolean}): void {
    const key = JSON.stringify([rulesOff, isOwnCode]);
    if (key === this.shownKey) return;
    this.shownKey = key;
    byId('rules-help').textContent = isOwnCode
      ? 'your code is running, so they are up to you'
      : 'switch one off, and find out what it was for';
    const hint = MODEL_RULES.find(rule => rulesOff.includes(rule.name))?.hint;
    byId('advice').textContent = hint ?? this.usualAdvice;
    byId('advice').classList.toggle('hint', hint !== undefined);
    for (const {name, toggle, offer} of this.rows) {
      toggle.checked = !rulesOff.includes(name);
      toggle.disabled = isOwnCode;
      offer.hidden = toggle.checked;
    }
  }
}
