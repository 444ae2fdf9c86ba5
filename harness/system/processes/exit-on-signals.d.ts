/** Types of exit-on-signals.js. */
export const STOP_SIGNALS: readonly NodeJS.Signals[];
/** A second call changes nothing. */
export function exitOnSignals(): void;
