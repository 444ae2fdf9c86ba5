/** Mistakes that show only with awkward values or very large numbers. */
import {mutantsOf} from '../mutants-of';

const ofNetwork = mutantsOf(2, 'network.ts', {
  'queue-of-ten-thousand': {
    mistake: 'Drops a message when 10,000 are waiting at the endpoint.',
    harms: 'progress',
    edits: [['endpoint.arrived.push(packet);',
      'if (endpoint.arrived.length < 10_000) endpoint.arrived.push(packet);']],
    caughtBy: ['any-scale'],
    says: /^S2 did not receive message 10001 of 12000/,
  },
  'copies-by-assignment': {
    mistake: 'Copies a message with Object.assign, and loses a key named __proto__.',
    harms: 'progress',
    edits: [['message: JSON.parse(packet.text) as Json};', `
      message: JSON.parse(packet.text, (_key, part) =>
        part?.constructor === Object ? Object.assign({}, part) : part) as Json};`]],
    caughtBy: ['awkward-copies', 'any-json'],
    says: /lost a key named __proto__/,
    hint: /structuredClone/,
  },
});

const ofFraming = mutantsOf(2, 'framing.ts', {
  'refuses-replacement-character': {
    mistake: 'Takes every U+FFFD for broken UTF-8, even one that the sender wrote.',
    harms: 'progress',
    edits: [
      ['{fatal: true, ignoreBOM: true}', '{ignoreBOM: true}'],
      ['    return {message: JSON.parse(text) as Json};', `
    if (text.includes('\\uFFFD')) throw new TypeError('broken UTF-8');
    return {message: JSON.parse(text) as Json};`],
    ],
    caughtBy: ['varied-streams'],
    says: /not JSON/,
    hint: /U\+FFFD/,
  },
});

export const mutants = [...ofNetwork, ...ofFraming];
