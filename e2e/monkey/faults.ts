import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { cp, mkdtemp, readFile, rm, symlink, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'

const project = join(import.meta.dirname, '..', '..')

/** A previously fixed bug that can be reintroduced. Each edit pairs the current source text with the faulty text. */
export interface InjectedBug {
  tells: string
  /** The pattern that the walk's finding must match. Any other finding does not count as detecting the bug. */
  foundAs: RegExp
  /** Walks favour habits that contain these presses. Otherwise a rare habit may not come up before time runs out. */
  near: string
  edits: readonly { file: string; now: string; was: string }[]
}

export const faults: Readonly<Record<string, InjectedBug>> = {
  'one-more-adult': {
    tells: 'one more adult is refused, because the transaction is larger than etcd takes',
    foundAs: /nothing is wrong with the cluster/,
    near: 'F1 F1 F1',
    edits: [
      {
        file: 'electron/services/selling/places/best-transaction.ts',
        now: 'places: sets.map(lines => lines.length - common.length)',
        was: 'places: sets.map(() => first.length - common.length)',
      },
    ],
  },
  'free-for-nothing': {
    tells: 'a cashier gives tickets away, and pays money out for them, without a supervisor’s yes',
    foundAs: /nobody said yes/,
    near: 'F8',
    edits: [
      {
        file: 'shared/orders/steps.ts',
        now: "['reserved'], approval: 'comps'",
        was: "['reserved'], approval: 'never'",
      },
      {
        file: 'shared/orders/steps.ts',
        now: "['sold'], approval: 'gives'",
        was: "['sold'], approval: 'never'",
      },
    ],
  },
  'same-key-again': {
    tells: 'the second Alt+U at the card terminal answers the next question: the card was declined',
    foundAs: /card is "declined"/,
    near: 'Alt+u',
    edits: [
      {
        file: 'renderer/features/selling/tender/card-panel.tsx',
        now: "'Alt+N': devicePayments.declined",
        was: "'Alt+U': devicePayments.declined",
      },
      {
        file: 'renderer/ui/one-press.ts',
        now: 'const onePressMs = 500',
        was: 'const onePressMs = 0',
      },
    ],
  },
  'surname-sells': {
    tells: 'the letters of a surname are keys of the counter, and Enter sells what they have held',
    foundAs: /a word was typed outside a field|the keys promised .*Search events, orders/,
    near: '"…"',
    edits: [
      {
        file: 'renderer/app/keys/use-app-keys.ts',
        now: 'if (isStrayLetter(event)) {',
        was: 'if (isStrayLetter(event) && !location.hash.includes("counter")) {',
      },
      {
        file: 'renderer/features/selling/keys/key-table.ts',
        now: "row('best', 'places', ['Alt+B']",
        was: "row('best', 'places', ['Alt+B', 'B', 'b', 'e']",
      },
    ],
  },
  'card-as-cash': {
    tells: 'F9 does nothing at a pick-up, and Enter books the card’s money as cash',
    foundAs: /asked for no card/,
    near: 'Alt+t',
    edits: [
      { file: 'renderer/features/selling/tender/pay-panel.tsx', now: "[keyOf('card')]: payByCard,", was: '' },
    ],
  },
  'split-lost': {
    tells: 'a voucher throws the parts of a split payment away',
    foundAs: /a part of the payment is gone/,
    near: 'F1 F10 5',
    edits: [
      {
        file: 'renderer/features/selling/tender/tender-store.ts',
        now: 'if (isOver) useTender.end()',
        was: 'if (isOver || now.vouchers !== before.vouchers) useTender.end()',
      },
    ],
  },
  'digits-stay': {
    tells: 'the note that is typed into a split payment becomes the next customer’s number of tickets',
    foundAs: /outlived their sale/,
    near: 'F1 F10 5',
    edits: [
      {
        file: 'renderer/features/selling/tender/split-panel.tsx',
        now: 'clearDigits()\n      onPay(paying.parts)',
        was: 'onPay(paying.parts)',
      },
      {
        file: 'renderer/features/selling/desk.ts',
        now: 'if (isTillInUse(before) && !isTillInUse(now)) clearDigits()',
        was: '',
      },
    ],
  },
  'lost-keys': {
    tells:
      'a key that is pressed while seats are being held does nothing, and the name behind it presses buttons',
    foundAs: /(field|made|card|tickets) is|was typed/,
    near: 'F1 Control+Enter',
    edits: [
      {
        file: 'renderer/features/selling/keys/in-turn.ts',
        now: 'const awaitedAll = () => awaitedBefore() ?? awaitedBasket()',
        was: 'const awaitedAll = awaitedBefore',
      },
    ],
  },
}

/** Returns the source with the bug applied. @throws Error unless the text to replace occurs exactly once */
export async function withFault(
  { file, now, was }: InjectedBug['edits'][number],
  root = project,
): Promise<string> {
  const source = await readFile(join(root, file), 'utf8')
  const parts = source.split(now)
  if (parts.length !== 2) throw new Error(`${file} has ${parts.length - 1} times: ${now}`)
  return parts.join(was)
}

/** Builds a copy of the application with the bug applied. Use `hostScript` to start it. */
export async function buildWith(
  fault: InjectedBug,
): Promise<{ hostScript: string; remove(): Promise<void> }> {
  const copy = await mkdtemp(join(tmpdir(), 'box-office-fault-'))
  const parts = ['electron', 'shared', 'renderer', 'resources', 'package.json']
  const configurations = [
    'electron.vite.config.ts',
    'tsconfig.json',
    'tsconfig.base.json',
    'e2e/tsconfig.json',
  ]
  for (const part of [...parts, ...configurations])
    await cp(join(project, part), join(copy, part), { recursive: true })
  await symlink(join(project, 'node_modules'), join(copy, 'node_modules'))
  for (const edit of fault.edits) await writeFile(join(copy, edit.file), await withFault(edit, copy))
  const builder = join('node_modules', 'electron-vite', 'bin', 'electron-vite.js')
  const build = spawn(process.execPath, [builder, 'build', '--logLevel=error'], {
    cwd: copy,
    stdio: ['ignore', 'ignore', 'inherit'],
  })
  const [status] = await once(build, 'exit')
  if (status !== 0) throw new Error('the application with the fault could not be built')
  return {
    hostScript: join(copy, 'out', 'main', 'host.js'),
    remove: () => rm(copy, { recursive: true, force: true }),
  }
}
