/** Finds the images of an unknown release that an option or a statement has replaced with another release. */
import { exactName } from '../../../../protocol/release/release.ts';
import { isUnknownRelease } from '../../../../protocol/release/unknown-releases.ts';
import { imageNamed } from './images.ts';
import type { DeployedServer } from './server.ts';

/** One sentence for each such image, so that nobody takes the answer for one about it. `given` overrides all tags. */
export function overriddenTagTexts(
  servers: readonly DeployedServer[],
  given: string | undefined,
): readonly string[] {
  const texts = servers.flatMap(({ container, release }) => {
    const tagged = imageNamed(container.image.text).release;
    const used = exactName(given ?? release ?? '');
    return isUnknownRelease(tagged) && used !== tagged
      ? `This answer is about ZooKeeper ${used}, not about the image's ${tagged}, which Zabsim doesn't know.`
      : [];
  });
  return [...new Set(texts)];
}
