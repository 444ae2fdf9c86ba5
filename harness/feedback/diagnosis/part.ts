/**
 * Diagnosis: hints, causes, "Fix first", trial edits and values. It decides no verdict.
 *
 * Read next: index.ts; README.md.
 */
import type {Part} from '../../parts/declaration';

export const part: Part = {
  name: 'diagnosis',
  audience: 'students',
  layers: [['harness/feedback/diagnosis']],
  needs: ['labs'],
  service: () => (require('./index') as typeof import('./index')).diagnosis,
};
