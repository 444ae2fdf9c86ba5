/**
 * The tools that `flotilla test` uses. Each is loaded when it is called.
 *
 * Read next: runner/makers-tools.ts, which has the interface.
 */
import type {MakersTools} from '../runner/makers-tools';

export const makersTools: MakersTools = {
  chooseChanged(words, options) {
    const {chooseChanged} =
      require('./changed/changed-choice') as typeof import('./changed/changed-choice');
    return chooseChanged(words, options);
  },
  describeSpecsOfSources(files, options) {
    const {describeSpecsOfSources} =
      require('./changed/source-specs') as typeof import('./changed/source-specs');
    return describeSpecsOfSources(files, options);
  },
  startKitSpecs(files, options) {
    const {startKitSpecs} =
      require('./spec-runner/kit-spec-run') as typeof import('./spec-runner/kit-spec-run');
    return startKitSpecs(files, options);
  },
};
