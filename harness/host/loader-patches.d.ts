/** Types of loader-patches.js. */
/** Node.js needs only these fields of the module that imports. */
export type Importer = Pick<NodeJS.Module, 'id' | 'filename' | 'paths'>;
export type Resolve = (request: string, importer?: Importer | null, ...others: unknown[]) => string;
export type Compile =
  (this: NodeJS.Module, code: string, file: string, ...others: unknown[]) => unknown;
export type LoadFile = (module: NodeJS.Module & {_compile: Compile}, file: string) => unknown;
export type Require = (this: NodeJS.Module, request: string) => unknown;

export function patchResolve(patch: (former: Resolve) => Resolve): void;
export function patchTypeScriptLoading(patch: (former: LoadFile) => LoadFile): void;
export function patchCompile(patch: (former: Compile) => Compile): void;
export function patchRequire(patch: (former: Require) => Require): void;
