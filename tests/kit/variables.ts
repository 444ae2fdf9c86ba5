/** Sets environment variables for a suite, and for the processes that it starts. */

/** Call it inside a `describe`. */
export function useVariables(variables: NodeJS.ProcessEnv): void {
  let former: NodeJS.ProcessEnv = {};
  before(() => {
    former = {...process.env};
    Object.assign(process.env, variables);
  });
  after(() => {
    for (const name of Object.keys(variables)) {
      if (former[name] === undefined) delete process.env[name];
      else process.env[name] = former[name];
    }
  });
}
