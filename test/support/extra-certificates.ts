/**
 * With NODE_EXTRA_CA_CERTS, each Node parses all certificates when it starts, which takes longer than the rest of its
 * start. Only the package managers of the tests leave this machine, so only they get that variable.
 */
export function setup(): void {
  process.env.CERTIFICATES_OF_REGISTRY ??= process.env.NODE_EXTRA_CA_CERTS ?? '';
  delete process.env.NODE_EXTRA_CA_CERTS;
}

/** The variables with which npm and pnpm trust their registry. */
export function registryVariables(): NodeJS.ProcessEnv {
  const { CERTIFICATES_OF_REGISTRY: file = '' } = process.env;
  return file === '' ? {} : { NODE_EXTRA_CA_CERTS: file };
}
