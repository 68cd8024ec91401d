/** Prints the last line of `npm test`. */
import { HAS_SHARED, OTHER_PROJECTS, SHARED } from './projects.ts';

const projects = OTHER_PROJECTS.map(({ name, needs }) => `${name} (${needs})`).join(', ');
const files = HAS_SHARED ? '' : ` The tests with other people's files need the folder ${SHARED}.`;
process.stdout.write(`Left out: the projects ${projects}. \`.ci/run --all\` runs them.${files}\n`);
