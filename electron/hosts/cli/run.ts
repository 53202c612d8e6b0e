import { version } from '../../../package.json'
import { DataFolderFailure } from '../../cluster/data-folder/failure'
import { defaultDataDir } from '../../cluster/data-folder/locations'
import { accessHelp, accessOptions, givenAccess } from '../../cluster/etcd/access/given'
import { AccessFailure } from '../../cluster/etcd/access/model'
import { BackupFailure } from '../../cluster/etcd/backup/failure'
import { LocalClusterFailure } from '../../cluster/etcd/local/failure'
import { ClusterFailure } from '../../cluster/etcd/model'
import { cliCommand } from '../../platform/installation'
import { type FlagDefinitions, FlagFailure, type FlagValues, readOptions } from '../launch/options'
import {
  type CliCommand,
  CommandFailure,
  type CommonFlags,
  type Io,
  type StandaloneCommand,
  storeIsFull,
} from './command'

/** Commands are loaded on demand to keep start-up fast. */
export type CliCommands = Record<string, { summary: string; load(): Promise<CliCommand | StandaloneCommand> }>

export const installedCommands: CliCommands = {
  populate: {
    summary: 'fills the cluster with realistic data',
    load: async () => (await import('./populate')).populateCommand,
  },
  query: {
    summary: 'reads keys at the current or an earlier revision',
    load: async () => (await import('./query')).queryCommand,
  },
  audit: {
    summary: 'checks that all sales, seats and numbers are consistent',
    load: async () => (await import('./audit')).auditCommand,
  },
  backup: {
    summary: 'backs up the whole cluster to a file and verifies it',
    load: async () => (await import('./backup')).backupCommand,
  },
  restore: {
    summary: 'rebuilds the embedded cluster from a backup',
    load: async () => (await import('./restore')).restoreCommand,
  },
  invite: {
    summary: 'prints an invitation code for another computer',
    load: async () => (await import('./computers/invite')).inviteCommand,
  },
  computers: {
    summary: 'lists the computers, or switches between one and three voting nodes',
    load: async () => (await import('./computers/computers')).computersCommand,
  },
  'take-over': {
    summary: 'fails over to this computer when the others are lost',
    load: async () => (await import('./computers/take-over')).takeOverCommand,
  },
  'second-cluster': {
    summary: 'shows a second cluster of this venue, or chooses which one to keep',
    load: async () => (await import('./computers/second-cluster')).secondClusterCommand,
  },
  'new-password': {
    summary: 'resets an admin’s forgotten password',
    load: async () => (await import('./new-password')).newPasswordCommand,
  },
  'confirm-date': {
    summary: 'confirms a date that is in doubt',
    load: async () => (await import('./confirm-date')).confirmDateCommand,
  },
  'api-key': {
    summary: 'creates an API key',
    load: async () => (await import('./api-key')).apiKeyCommand,
  },
  'check-figures': {
    summary: 'recalculates the reports from the orders and compares the results',
    load: async () => (await import('./check-figures')).checkFiguresCommand,
  },
  report: {
    summary: 'prints a sales report, such as by event, day or cashier',
    load: async () => (await import('./report')).reportCommand,
  },
  bookings: {
    summary: 'prints journal entries for your accountant as CSV',
    load: async () => (await import('./bookings')).bookingsCommand,
  },
  import: {
    summary: 'imports a list, a seating plan or TickETCD data from a file',
    load: async () => (await import('./transfer')).importCommand,
  },
  export: {
    summary: 'exports a list, a seating plan or the venue’s data in TickETCD format',
    load: async () => (await import('./transfer')).exportCommand,
  },
  'prove-payments': {
    summary: 'tests card payments against a Stripe sandbox',
    load: async () => (await import('./prove-payments')).provePaymentsCommand(),
  },
  'self-test': {
    summary: 'checks that the application works on this computer',
    load: async () => (await import('./self-test')).selfTestCommand,
  },
}

const commonOptions = {
  ...accessOptions,
  'data-dir': { type: 'string' },
  json: { type: 'boolean' },
} satisfies FlagDefinitions

const commonHelp = `Options for every command except self-test:
  --data-dir DIR     the data folder (default: the application's). Without --endpoints its cluster is used, and
                     started temporarily if it is not running
  --json             the last line of the output is one JSON value
  --help             shows this help
  --version          prints the version
${accessHelp}

Exit status: 0 success; 1 the command or a check failed; 2 usage error.`

/** Runs `args` as typed after `npm run cli --`. @returns the exit status. */
export async function runCli(
  args: readonly string[],
  io: Io,
  signal: AbortSignal,
  commands = installedCommands,
): Promise<number> {
  try {
    return await dispatch(args, io, signal, commands)
  } catch (error) {
    const failure = asFailure(error) ?? (await asRefused(error))
    if (!failure) throw error
    io.err(failure.message)
    return failure.exitStatus
  }
}

async function dispatch(
  args: readonly string[],
  io: Io,
  signal: AbortSignal,
  commands: CliCommands,
): Promise<number> {
  if (args.includes('--version')) {
    io.out(version)
    return 0
  }
  const isHelp = helpWords.includes(args[0] ?? '')
  const [name, ...rest] = isHelp ? args.slice(1) : args
  if (name === undefined || (isHelp && name.startsWith('-'))) {
    io.out(overview(commands))
    return isHelp ? 0 : 2
  }
  const command = await commandNamed(name, commands)
  if (isHelp || rest.includes('--help') || rest.includes('-h')) {
    const help = 'isStandalone' in command ? command.help : `${command.help}\n\n${commonHelp}`
    io.out(`${`${cliCommand()} ${name} ${command.usage}`.trim()}\n\n${help}`)
    return 0
  }
  if ('isStandalone' in command) return command.run({ ...parse(rest, command.options, name), io, signal })
  const { values, positionals } = parse(rest, { ...commonOptions, ...command.options }, name)
  return command.run({ flags: commonFlags(values), values, positionals, io, signal })
}

const helpWords = ['help', '--help', '-h']

function commandNamed(name: string, commands: CliCommands): Promise<CliCommand | StandaloneCommand> {
  const entry = Object.hasOwn(commands, name) ? commands[name] : undefined
  if (entry) return entry.load()
  const problem = name.startsWith('-')
    ? `The first argument must be a command, not "${name}"`
    : `There is no command "${name}"`
  throw new CommandFailure(`${problem}. The commands are ${Object.keys(commands).join(', ')}.`, 2)
}

function overview(commands: CliCommands): string {
  const lines = Object.entries(commands).map(([name, { summary }]) => `  ${name.padEnd(16)}${summary}`)
  return `${cliCommand()} COMMAND …\n\n${lines.join('\n')}\n\nFor help with a command: ${cliCommand()} help COMMAND\n\n${commonHelp}`
}

function parse(args: string[], options: FlagDefinitions, name: string) {
  try {
    return readOptions(args, options)
  } catch (error) {
    if (!(error instanceof FlagFailure)) throw error
    throw new CommandFailure(`${error.message} See: ${cliCommand()} ${name} --help`, 2, { cause: error })
  }
}

function commonFlags(values: FlagValues): CommonFlags {
  const dataDir = values['data-dir']
  return {
    ...givenAccess(values),
    dataDir: typeof dataDir === 'string' ? dataDir : defaultDataDir(),
    json: values.json === true,
  }
}

/** Converts an expected error to a one-sentence failure. Any other error is a bug and keeps its stack. */
function asFailure(error: unknown): CommandFailure | undefined {
  if (error instanceof CommandFailure) return error
  if (error instanceof AccessFailure) return new CommandFailure(error.message, 2)
  const told = [LocalClusterFailure, DataFolderFailure, BackupFailure]
  if (error instanceof Error && told.some(kind => error instanceof kind))
    return new CommandFailure(error.message)
  if (!(error instanceof ClusterFailure)) return undefined
  if (error.reason === 'no-space') return new CommandFailure(storeIsFull)
  if (error.reason === 'compacted')
    return new CommandFailure(
      'That revision has been compacted. If you did not specify one, the cluster was compacted while the command was running, so run it again.',
    )
  if (error.message.includes('future revision'))
    return new CommandFailure('The cluster has not reached that revision yet.')
  return new CommandFailure(
    error.kind === 'refused'
      ? `The cluster refused the request: ${error.message}.`
      : `The cluster is unreachable: ${error.message}.`,
  )
}

async function asRefused(error: unknown): Promise<CommandFailure | undefined> {
  const { isRefusal } = await import('#shared/contract/refusals')
  const { refusalInEnglish } = await import('#shared/languages/en/refusals/in-english')
  return isRefusal(error) ? new CommandFailure(refusalInEnglish(error)) : undefined
}
