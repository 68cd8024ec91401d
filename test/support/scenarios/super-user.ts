import { generateDigest } from '../../../protocol/auth/digest-authentication-provider.ts';

export const SUPER_PASSWORD = 'Qz7-of-the-super-user';
export const SUPER_DIGEST = generateDigest(`super:${SUPER_PASSWORD}`);

/**
 * A zoo.cfg with a superDigest, and a scenario whose client `super` authenticates with these credentials and then reads
 * a znode that only the super user can read.
 */
export const superUserFiles = (credentials: string, answer: 'ok' | 'NOAUTH') => ({
  'zoo.cfg': `tickTime=500\ndataDir=/data\nclientPort=2181\nDigestAuthenticationProvider.superDigest=${SUPER_DIGEST}\n`,
  'super.yaml': `ensemble: { config: zoo.cfg }
clients:
  super:
    does:
      - { at: 2s, create: /closed, acl: ['ip:10.9.9.9:r'] }
      - { at: 2500ms, auth: '${credentials}' }
      - { at: 3s, get: /closed }
duration: 4s
expect: [{ answers: ${answer}, to: get }]
`,
});
