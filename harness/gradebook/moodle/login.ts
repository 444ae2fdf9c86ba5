/**
 * Gets a teacher's token as Moodle's mobile app does: with a password, or from the app's link.
 *
 * Read next: commands/course/course-token.ts.
 */
import crypto from 'node:crypto';
import {WrongUse} from '../../system/wrong-use';
import type {CourseAddress} from './site';

/** Moodle signs the link with this word and its own address. */
const PASSPORT = 'flotilla';
const APP_LINK = /^[a-z][a-z0-9+.-]*:\/\/token=(.*)$/i;

/** With `confirmed`, the page shows the link, and does not only redirect to it. */
export function findLinkPage({root}: CourseAddress): string {
  return `${root}admin/tool/mobile/launch.php?service=moodle_mobile_app&passport=${PASSPORT}` +
    '&confirmed=1';
}

export function isLink(text: string): boolean {
  return text.includes('://');
}

/** @throws WrongUse */
export function readAppLink(link: string, course: CourseAddress): string {
  const [, code = ''] = APP_LINK.exec(link) ?? [];
  const [signature, token = ''] = String(Buffer.from(code, 'base64')).split(':::');
  const isOfSite = signature === crypto.hash('md5', course.root.slice(0, -1) + PASSPORT);
  if (isOfSite && /^[A-Za-z0-9]+$/.test(token)) return token;
  throw new WrongUse('this is not the app\'s link for the course\'s Moodle: copy the address of ' +
    `"Click here if the app does not open automatically" on ${findLinkPage(course)}`);
}
