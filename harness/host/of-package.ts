/**
 * Whether a file is a package's: neither the kit's nor its user's, so nobody wants to see it.
 *
 * An installed kit lies among packages itself, and so do its skeleton and its reference.
 */
import {path, root} from './surroundings';

/** With a separator at its end. */
const kit = path.join(root, path.sep);

/** @param text a file, or a line of a stack that names it. */
export function isOfPackage(text: string): boolean {
  return /[\\/]node_modules[\\/]/.test(text.replace(kit, '/'));
}
