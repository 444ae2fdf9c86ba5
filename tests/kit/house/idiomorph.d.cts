/**
 * tutor/play/page-server.ts puts this library before tutor/play/script.js. The package has no
 * types.
 */
declare const Idiomorph: {morph(element: Element, html: string, options: object): void};
