import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { Anonymizer } from '../../../../../scenarios/addons/logs/read/anonymizer.ts';

const HEAD = '2024-03-05 12:00:00,000 [myid:1] - WARN  [main:Leader@12] - ';
/** A text in a layout, or in a message that Zabsim knows. */
const anonymized = (text: string): string => new Anonymizer().replaceNames(text);

describe('an anonymized entry', () => {
  it.each([
    [
      'Dumping request buffer for request type setData: 0x0000000f2f706179726f6c6c',
      '… request buffer for request type setData: …',
    ],
    ['Failed to read mars 4111 1111 from /payroll/7', 'Failed to read … from /…'],
    [
      'Quirky\njava.io.IOException: pin 1234\n\tat com.acme.Shop.run(Shop.java:7)',
      '…\njava.io.IOException: …\n\tat com.name_a.Name_b.run(Name_b.java:7)',
    ],
    [
      'Cannot open channel to 2 at election address mars/10.1.2.3:3888',
      'Cannot open channel to 2 at election address name_a/240.0.0.1:3888',
    ],
    [
      'Shutdown called\njava.lang.Exception: Only 1 followers\nsalary 4711',
      'Shutdown called\njava.lang.Exception: Only 1 followers\n…',
    ],
  ])('keeps of %j only what Zabsim understands', (text, expected) => {
    const anonymizer = new Anonymizer();
    const lines = (HEAD + text).split('\n').map((line) => anonymizer.anonymize(line));
    expect(lines.join('\n')).toBe(HEAD + expected);
  });

  it('keeps of JSON only the fields that Zabsim reads', () => {
    expect(new Anonymizer().anonymize('{"log":"at /acme\\n","team":"acme"}')).toBe('{"log":"at /name_a\\n"}');
  });
});

describe('an anonymized line', () => {
  it.each([
    [
      '[ListenerHandler-mars/10.1.2.3:3888] mars /10.1.2.3',
      '[ListenerHandler-name_a/240.0.0.1:3888] name_a /240.0.0.1',
    ],
    [
      'server.1=myzk1.acme.xyz:2888:3888:participant;0.0.0.0:2181',
      'server.1=host1_a.name_b.name_c:2888:3888:participant;0.0.0.0:2181',
    ],
    ['java.net.UnknownHostException: mars: Name', 'java.net.UnknownHostException: name_a: Name'],
    ['connectString=mars:2181,venus:2181/acme', 'connectString=name_a:2181,name_b:2181/name_c'],
    ['to java.acme.com.', 'to java.name_a.com.'],
    ['/fe80:0:0:0:0:0:0:7%eth0:2181 [fe80::7]', '/2001:db8:0:0:0:0:0:1:2181 [2001:db8:0:0:0:0:0:1]'],
    ['to /payroll/acme/version-2/snapshot.1f', 'to /name_a/name_b/version-2/snapshot.1f'],
    ['from: C:\\acme\\zoo.cfg', 'from: C:\\name_a\\zoo.cfg'],
    ['java.home=C:\\Acme Corp\\müller\\客户', 'java.home=C:\\Name_a Name_b\\name_c\\name_d'],
    ['Error Path:/acme/mars:9092/jobs', 'Error Path:/name_a/name_b:9092/name_c'],
    ['ox01/[fd00::7]:3888 ox01/rO0AB', 'name1_a/[2001:db8:0:0:0:0:0:1]:3888 name1_a/name_b'],
    ['user.name=alice', 'user.name=name_a'],
    ['authenticationID=bob/mars@ACME.COM;', 'authenticationID=name_a/name_b@name_c.COM;'],
    ['session 0x3000011b18c1134, 0x3000011b18c1135', 'session 0x300000000011134, 0x300000000011135'],
    ['AcmeException: 4111111111111111', 'Name_aException: 127431'],
  ])('for %s is %s', (text, expected) => expect(anonymized(text)).toBe(expected));

  it.each([
    '\tat java.base/java.net.Socket.connect(Socket.java:1633)',
    'Server environment:zookeeper.version=3.5.5.7.1.7-551, built on 02/20/2014 09:09 GMT',
    '[ProcessThread(sid:3 cport:2181)::PrepRequestProcessor@487] zxid:0xfffffffffffffffe txntype:n/a',
    'binding to port zookeeper/127.0.0.1:2181 and /0:0:0:0:0:0:0:0:2181',
  ])('keeps %s', (text) => expect(anonymized(text)).toBe(text));

  it('has no address, whichever it was', async () => {
    const addresses = fc
      .oneof(fc.ipV4(), fc.ipV6())
      .filter((address) => !/^(?:127\.|[0:.]*1?$)/.test(address) && !/:.*\./.test(address));
    await fc.assert(
      fc.property(addresses, (address) => {
        expect(anonymized(`from /[${address}]:1`)).toMatch(
          /^from \/\[(?:240\.0\.0\.1|2001:db8:0:0:0:0:0:1)\]:1$/,
        );
      }),
    );
  });
});
