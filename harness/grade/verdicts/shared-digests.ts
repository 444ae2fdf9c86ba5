/**
 * The digests of the kit's files that a run and its workers both need.
 *
 * The run computes them and sends them to its workers, so that a command reads the kit once.
 * Read next: ../../gradebook/grading/kit-digest.ts, which collects them for the workers.
 */
export type DigestsByName = Readonly<Record<string, string>>;

const digestsByName = new Map<string, string>();

export function sharedDigest(name: string, compute: () => string): string {
  const digest = digestsByName.get(name) ?? compute();
  digestsByName.set(name, digest);
  return digest;
}

export function listSharedDigests(): DigestsByName {
  return Object.fromEntries(digestsByName);
}

export function adoptDigests(digests: DigestsByName): void {
  for (const [name, digest] of Object.entries(digests)) digestsByName.set(name, digest);
}
