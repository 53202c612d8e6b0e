import { execFileSync } from 'node:child_process'
import { expect, it } from 'vitest'
import { restoreCommands } from './commands'

it.skipIf(process.platform === 'win32')(
  'lists all members in each member’s command, quoted for the shell (Windows has no such shell)',
  () => {
    const members = [
      { name: 'foyer', peerUrls: ['http://[fd00::1]:2380'] },
      { name: "porter's", peerUrls: ['http://10.0.0.2:2380'] },
    ]
    const commands = restoreCommands('box-office.db', members, 177_000_000_000_000)
    expect(commands.map(({ node }) => node)).toEqual(['foyer', "porter's"])
    const told = commands.map(({ command }) =>
      execFileSync('sh', ['-c', command.replace(/^etcdutl/, "printf '%s\\n'")], { encoding: 'utf8' }).split(
        '\n',
      ),
    )
    const cluster = "--initial-cluster=foyer=http://[fd00::1]:2380,porter's=http://10.0.0.2:2380"
    expect(told[0]).toEqual(expect.arrayContaining(['box-office.db', '--name=foyer', cluster]))
    expect(told[1]).toEqual(expect.arrayContaining(["--name=porter's", cluster, '--mark-compacted=true']))
    expect(told[1]).toContain('--bump-revision=177000000000000')
    const token = told[0]?.find(word => word.startsWith('--initial-cluster-token='))
    expect(told[1]).toContain(token)
  },
)
