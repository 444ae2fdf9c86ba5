/**
 * The front page.
 *
 * Read next: body.html.
 */
export {};
