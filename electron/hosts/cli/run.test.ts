import { existsSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { newId } from '#shared/base/ids'
import { version } from '../../../package.json'
import { checkoutCommands } from '../../tools/checkout-commands'
import { answerOf } from '../../tools/testing/cli'

const run = (...args: string[]) => answerOf(args)
const names = Object.keys(checkoutCommands)

describe('the command line', () => {
  it('lists the commands and fails when run without arguments', async () => {
    const { status, out } = await run()
    expect(status).toBe(2)
    expect(out.join()).toContain('populate')
    expect((await run('--help')).status).toBe(0)
  })

  it.each(names)('prints help for %s, however it is requested', async name => {
    const { status, out } = await run(name, '--help')
    expect(status).toBe(0)
    expect(out[0]).toMatch(new RegExp(`^npm run cli -- ${name}\\s`))
    expect(out[0]?.includes('--endpoints URLS')).toBe(name !== 'self-test')
    expect(await run('help', name)).toEqual({ status, out, err: [] })
    expect(await run(name, '--frob', '-h')).toEqual({ status, out, err: [] })
  })

  it('explains when a business day ends', async () => {
    expect((await run('help', 'report')).out[0]).toContain('A business day ends at 04:00 the next morning')
  })

  const missing = join(tmpdir(), newId())
  it.each([
    [['backup', join(missing, 'x')], `the folder ${missing} does not exist.`],
    [['export', 'plan', 'Studio', join(missing, 'x.csv')], `the folder ${missing} does not exist.`],
    [['backup', tmpdir()], 'is a folder. Specify a file inside it.'],
    [['audit'], `The data folder ${missing} does not exist.`],
    [['backup', `${missing}.db`], `The data folder ${missing} does not exist.`],
  ])('names the invalid folder and does not create it: case %#', async (args, sentence) => {
    const answer = await run(...args, '--data-dir', missing)
    expect(answer).toEqual({ status: 1, out: [], err: [expect.stringContaining(sentence)] })
    expect(existsSync(missing)).toBe(false)
  })

  it.each([
    [['popluate'], 'There is no command "popluate". The commands are populate, query'],
    [['constructor'], 'There is no command "constructor".'],
    [['query', '{}', '--limit', '3'], "Unknown option '--limit'. See: npm run cli -- query --help"],
    [['query', '{}', '--endpoints'], '--endpoints needs a value.'],
    [['report', 'orders', '--from', '--json'], '--from needs a value.'],
    [['audit', '--json=yes'], '--json takes no value.'],
    [['audit', '-all'], "Unknown option '-all'."],
    [['--frob'], 'The first argument must be a command, not "--frob". The commands are populate'],
    [['--json', 'audit'], 'The first argument must be a command, not "--json".'],
    [['help', 'audti'], 'There is no command "audti".'],
    [['report', 'orders', '--from', 'yesterday'], '--from takes a day such as 2026-11-20, not "yesterday".'],
    [['report', 'orders', '--production', 'The Salt Road'], '--production takes a production id'],
    [['report', 'orders', '--until', '2026-02-30'], '--until takes a day such as'],
    [['report', 'orders', '--currency', 'euro'], '--currency takes a code such as EUR, not "euro".'],
    [
      ['report', 'orders', '--from', '2026-12-24', '--until', '2026-12-01'],
      '--from 2026-12-24 is after --until 2026-12-01.',
    ],
    [
      ['populate', '--from', '2026-12-24', '--to', '2026-12-01'],
      '--from 2026-12-24 is not before --to 2026-12-01.',
    ],
    [['query', '{"range":["b","a"]}'], 'The range is reversed: "b" comes after "a".'],
    [['populate', '--events', '-1'], '--events takes a whole number from 0 to 100000000, not "-1".'],
    [['populate', '--price-min', '-0.5'], '--price-min takes a number from 0 to 1000000, not "-0.5".'],
    [['audit', '--revision', '-1'], '--revision must be a number such as 1200, not "-1".'],
    [['import', 'a.csv', '--as', 'plan', '--capacity', '-5'], '--capacity takes a number of people.'],
    [['campaign', '--orders', '-1'], '--orders must be a number from 1.'],
    [['query', '{}', '--endpoints', 'localhost:2379'], '--endpoints takes URLs such as http://10.0.0.1:2379'],
    [['query'], 'query takes one JSON value'],
    [['query', '{"get":"a"}', '{"get":"b"}'], 'query takes one JSON value'],
    [['query', '{'], '{ is not valid JSON'],
    [['query', '{"get":"a","limt":3}'], 'is not a valid query. Use {"get":KEY}'],
    [['query', '{"prefix":"a","limit":10001}'], 'N is at most 10000'],
    [['populate', '--evnts', '3'], "Unknown option '--evnts'"],
    [['populate', '--events', 'many'], 'not "many"'],
    [['populate', '--config', 'no-such-file.json'], 'no-such-file.json cannot be read'],
    [['populate', '30'], 'populate takes flags only, not "30"'],
    [['bench', 'nothing'], 'bench takes one of '],
    [['bench', 'constructor'], 'bench takes one of '],
  ])('rejects %j with a message and status 2', async (args, sentence) => {
    const { status, out, err } = await run(...args)
    expect(err).toEqual([expect.stringContaining(sentence)])
    expect({ status, out }).toEqual({ status: 2, out: [] })
  })
})

it.each([['--version'], ...names.map(name => [name, '--version'])])(
  'prints its version for %s',
  async (...args) => {
    expect(await answerOf(args)).toEqual({ status: 0, out: [version], err: [] })
  },
)
