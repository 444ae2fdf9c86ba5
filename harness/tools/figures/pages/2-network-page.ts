/** The figure of lab 2's page. */
import type {Figure} from '../figure';
import {arrow, box, label, line} from '../sketch';

export const page = 'labs/2-network/README.md';

export const figures: readonly Figure[] = [{
  name: 'one-message',
  width: 480,
  height: 250,
  shapes: [
    box('S1 sends', {x: 16, y: 16, width: 120, height: 36}, 1),
    arrow([136, 34], [294, 34]),
    label('the delay', {x: 215, y: 20}, 'soft middle'),
    box('the message is due', {x: 296, y: 16, width: 168, height: 36}, 1),
    line([26, 52], [26, 174]),
    label('Copy the message.', {x: 36, y: 76}, 'note'),
    label('Is the link cut?', {x: 36, y: 98}, 'note'),
    label('Is it lost? Is it duplicated?', {x: 36, y: 120}, 'note'),
    label('How long does each copy take?', {x: 36, y: 142}, 'note'),
    label('Is it held back?', {x: 36, y: 164}, 'note'),
    arrow([306, 52], [306, 194]),
    label('Is the link cut now?', {x: 316, y: 76}, 'note'),
    label('Is S2 away now?', {x: 316, y: 98}, 'note'),
    box('it waits until S2 receives it', {x: 244, y: 196, width: 220, height: 36}, 4),
  ],
}];
