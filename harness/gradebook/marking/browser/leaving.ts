/**
 * Guards unsaved text when the marker leaves: a link saves it first, and any other way asks.
 *
 * Read next: session.ts.
 */
import type {Session} from './session';

export function guardUnsavedText(session: Session): void {
  addEventListener('beforeunload', event => {
    if (session.hasUnsaved) event.preventDefault();
  });
  addEventListener('click', event => {
    const link = (event.target as Element).closest('a');
    const opensTab = event.ctrlKey || event.metaKey || event.shiftKey;
    if (link === null || opensTab || event.defaultPrevented || !session.hasUnsaved) return;
    if (link.pathname === location.pathname && link.search === location.search) return;
    event.preventDefault();
    void session.leave(() => link.href);
  });
}
