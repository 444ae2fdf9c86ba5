/**
 * The look of a listing. A long line wraps, so that a phone and paper show all of it.
 *
 * Read next: code-file.ts.
 */
export const CODE_STYLE = `
.file > summary { position: sticky; top: 0; z-index: 1; padding: 8px 20px; background: var(--faint);
  border-bottom: 1px solid var(--line); font-size: 14px; outline-offset: -2px; }
.given > summary { margin: 2px 0; padding: 3px 20px 3px 52px; background: var(--faint);
  color: var(--soft); font-size: 13px; outline-offset: -2px; }
.lines { margin: 0; padding: 0; font: 13px/1.6 var(--mono); tab-size: 4; }
.lines > li { min-height: 1.6em; margin-left: 52px; padding: 0 8px 0 6px; white-space: pre-wrap;
  scroll-margin: 30vh; }
.lines > li::marker { content: counter(list-item) '  '; color: var(--soft); }
.lines > .suspect { background: var(--ran); box-shadow: -52px 0 var(--wrote); }
.lines > :target { background: var(--wrote); }
.lines .comment { margin: 6px 12px 6px 0; font: 15px/1.45 system-ui, sans-serif; }
@media (max-width: 720px) {
  .lines { font-size: 12px; }
  .lines > li { margin-left: 42px; }
}
`;
