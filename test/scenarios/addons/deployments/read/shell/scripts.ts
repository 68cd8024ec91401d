/** Draws scripts from what the reader evaluates, and from just outside of it. */
import * as fc from 'fast-check';

type Text = fc.Arbitrary<string>;

/** The choices stand between middle dots or line ends, because they have every other separator. */
const oneOf = (choices: string): Text => fc.constantFrom(...choices.split(/ · |\n\s*/));
const joined = (...parts: readonly (Text | string)[]): Text =>
  fc
    .tuple(...parts.map((part) => (typeof part === 'string' ? fc.constant(part) : part)))
    .map((all) => all.join(''));

const piece =
  oneOf(`imok · 0 · 1 · 01 · "" · 'a  b' · a\\ b · -n · *mok · "*mok" · $A · "$A" · '$A' · "\\$A" · $B · "$B"
  $EMPTY · \${EMPTY:-1} · \${C:-no} · $? · \${HOSTNAME##*-} · $((N + 1)) · $((\${HOSTNAME##*-}-$N)) · $(false) · a#
  \`hostname -s\` · $(echo ruok | nc localhost 2181) · "$(echo srvr | nc localhost 2181 | grep Mode)" · "$(echo ' a ')"`);
const expansion =
  oneOf(`"$@" · $* · "$*" · $# · $1 · "$2" · \${A:?no A} · \${C:-two words} · "\${C:-'a' $B}" · \${C:=c} · \${EMPTY-a}
  \${A:+"x  y"} · \${#B} · \${A%o*} · \${B##* } · \${A#"i"?} · \${A//[mk]/-} · \${A:1:2} · \${A: -1} · \${A^^} · $'a\\tb' · {1..3}
  $((N * 7 / 2 % 3)) · $((N > 0 ? N-- : -4)) · $((N += 2)) · $((!N || 2 <= N)) · "\${L[@]}" · \${L[1]} · \${#L[@]}
  $(seq 2) · $(expr $N + 1) · $(hostname | cut -d- -f2) · $(printf '%s=%d' a 1) · $(false; echo a) · $RANDOM`);
const word = fc.oneof(piece, piece, expansion, joined(piece, fc.oneof(piece, expansion)));
const assignment = joined(oneOf('A · B · C · N'), '=', word);
const condition = fc.oneof(
  joined(word, ' ', oneOf('= · != · == · -eq · -ne · -lt · =~'), ' ', word),
  joined(oneOf(' · -n · -z · ! -z · !'), ' ', word),
);

/** A new shell sees only what is exported. */
const SHOWS_EXPORTS = `sh -c 'echo "$A,$B,\${C:-none},$N"'`;

const search = joined(
  oneOf('echo ruok · printf srvr · echo -n isro · echo "mntr"'),
  ' | nc localhost 2181 | grep ',
  oneOf(' · -q · -v · -x · -w · -i · -E · -qe'),
  ' ',
  oneOf(`imok · mok · mode · 'Mode: ' · "^imok$" · 'leader\\|rw' · 'leader|rw' · 'state\\s*l'`),
);

const command = fc.oneof(
  assignment,
  joined('export ', assignment, ' ', fc.oneof(assignment, oneOf('C · '))),
  joined(assignment, ' ', assignment, oneOf('  ·  exec '), SHOWS_EXPORTS),
  joined(
    'echo ',
    word,
    ' ',
    word,
    ' ',
    oneOf(' ·  · >&2 · >/dev/null · 2>&1 >&2 · 2>/dev/null · &>/dev/null'),
  ),
  joined('[ ', condition, ' ]'),
  joined('[[ ', condition, ' ]]'),
  search,
  joined(oneOf('set -- · readonly C=1; echo · eval echo'), ' ', word, ' ', word),
  joined(oneOf('L=( · L+=('), word, ' ', word, ')'),
  oneOf(`[ -d / ] · [ -d /none ] · [ -d / ] · [ -d /none ] · shift · A+=x · ((N++)) · let N=N*2 · IFS=m · read A · set -f · set -C
    trap 'echo bye' EXIT · trap 'exit 1' TERM · declare -x C=2 · env C=3 ${SHOWS_EXPORTS} · [[ -d / && $A == i* || -z $B ]]`),
  oneOf(`true · false · false · : · exit · exit 3 · exit 256 · exec true · set -e · set +e · set -u · set -a
    A=\${HOSTNAME%-*} · B=\${A/o/0} · A=\${OSTYPE:-no} · A=\${PS4:-no}
    sh -c "C=5; echo $C" · sh -c "N=5; echo $N" · C=5 sh -c "exit $C"
    ZK_PORT=1 && unset ZK_PORT && echo \${ZK_PORT:-none}
    false | true · exit 2 | A=1 · nc localhost 2181 <<< ruok · [[ $HOSTNAME =~ (.*)-([0-9]+)$ ]] && N=\${BASH_REMATCH[2]}`),
);

const pipeline = joined(fc.constantFrom('', '', '', '! '), command);
const chain = fc.oneof(
  pipeline,
  joined(pipeline, fc.constantFrom(' && ', ' || ', ' &&\n', ' \\\n||'), pipeline),
);
const end = fc.constantFrom('; ', '\n', ' # a\n');
const otherwise = fc.oneof(
  fc.constant(''),
  joined('else ', chain, end),
  joined('elif ', chain, '; then A=2', end),
);
const jump = (words: string): Text => fc.oneof(chain, joined(pipeline, oneOf(' &&  ·  || '), oneOf(words)));
const loop = joined(
  fc.oneof(
    joined('for C in ', word, ' ', word, '; do '),
    oneOf('for ((i=0; i<3; i++)); do  · i=0; while [ $i -lt 2 ]; do i=$((i+1));  · for i in /d*v /e*c; do '),
  ),
  jump('break · continue'),
  end,
  chain,
  end,
  'done',
);
const compound = fc.oneof(
  joined('if ', chain, end, 'then ', chain, end, otherwise, 'fi'),
  loop,
  joined(
    'case ',
    word,
    ' in ',
    oneOf('i*|0 · [0-9] · "" · $A'),
    ') ',
    chain,
    oneOf(';; · ;; · ;&'),
    ' *) ',
    chain,
    ';; esac',
  ),
  joined(
    'f() { ',
    oneOf(': · local A=2 · local N'),
    end,
    jump('return · return 2'),
    end,
    chain,
    '; }; f ',
    word,
    oneOf(' ·  || :'),
  ),
  joined('( ', chain, end, chain, ' )'),
  joined('{ ', chain, end, chain, '; }', oneOf(' ·  >/dev/null ·  | cat ·  && A=3')),
  joined('A=$(cat <<', oneOf("END · -END · 'END'"), '\n\t', word, '\nEND\n)'),
);
const statement = fc.oneof(chain, compound);

const whole = joined(
  fc.constantFrom(
    '',
    '',
    'set -e\n',
    'set -Ce -o posix\n',
    'set -a; C=1\n',
    'A=a B=b N=2; set -- p "q r"\n',
    'set -eu -o pipefail\n',
  ),
  statement,
  end,
  fc.oneof(statement, fc.constant('echo $?')),
  fc.constantFrom('', `\necho $? "\${C:-none}"; ${SHOWS_EXPORTS}`),
);

/** A typing error can make a pipe whose reader ends first. With `pipefail`, its status would depend on a race. */
const mistyped = fc
  .tuple(whole, fc.nat(), fc.constantFrom('', '', ' ', ';', '\n', '"', "'", '\\', '\\\n', '$', '#', '(', '!'))
  .map(([script, place, typed]) => {
    const text = script.replace(' -o pipefail', '');
    const index = place % text.length;
    return text.slice(0, index) + typed + text.slice(typed === '' ? index + 1 : index);
  });

export const scripts = fc.oneof(whole, mistyped);
