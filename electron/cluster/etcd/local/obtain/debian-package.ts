import { readdir, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import type { Message } from '#shared/base/message'
import { coded } from '#shared/languages/coded'
import { platform } from '../../../../platform/os'
import { mkdir, readFile } from '../../../../platform/os/file-system'
import { runTool } from '../../../../platform/os/run-tool'

const keyring = '/usr/share/keyrings/debian-archive-keyring.gpg'

/** Fetches etcd's package on Debian and its derivatives, with the tools on `environment`'s PATH. */
export class DebianPackages {
  constructor(
    private readonly environment: NodeJS.ProcessEnv,
    private readonly onProgress: (step: Message) => void,
  ) {}

  /** Whether those tools are available. */
  async areHere(): Promise<boolean> {
    if (platform.name !== 'linux') return false
    const tools = [this.run('apt-get', ['--version']), this.run('dpkg-deb', ['--version'])]
    return (await Promise.allSettled(tools)).every(tool => tool.status === 'fulfilled')
  }

  /**
   * Unpacks Debian sid's etcd without installing it, so nothing is written outside `draft` and root is not needed. The
   * package is fetched from the mirror that this machine already uses, and verified against Debian's keyring.
   *
   * @returns the folder containing the etcd binary.
   */
  async unpackFromSid(draft: string): Promise<string> {
    const mirrors = await this.findDebianMirrors()
    const problems: unknown[] = []
    for (const mirror of mirrors) {
      try {
        const apt = await privateApt(draft, `deb [signed-by=${keyring}] ${mirror} sid main\n`)
        this.onProgress(coded.cluster.readingPackages())
        await this.run('apt-get', [...apt, 'update'])
        return await this.fetchAndUnpack(draft, apt)
      } catch (error) {
        problems.push(error)
      }
    }
    throw problems[0] ?? new Error('this machine has no Debian mirror in its apt sources')
  }

  /**
   * Unpacks the etcd package of the installed distribution release, from its configured sources.
   *
   * @returns the folder containing the etcd binary.
   */
  async unpackOwn(draft: string): Promise<string> {
    return await this.fetchAndUnpack(draft, commonOptions())
  }

  private async fetchAndUnpack(draft: string, apt: readonly string[]): Promise<string> {
    this.onProgress(coded.cluster.downloadingPackage())
    await this.run('apt-get', [...apt, 'download', 'etcd-server'], draft)
    const file = (await readdir(draft)).find(name => name.startsWith('etcd-server_') && name.endsWith('.deb'))
    if (file === undefined) throw new Error('apt-get brought no package')
    const root = join(draft, 'unpacked')
    await this.run('dpkg-deb', ['--extract', join(draft, file), root])
    return join(root, 'usr', 'bin')
  }

  /** This machine's Debian mirrors. They are read from apt, so that no mirror is hard-coded. */
  private async findDebianMirrors(): Promise<string[]> {
    const release = await readFile('/etc/os-release', 'utf8')
    const codename = /^VERSION_CODENAME=(\S+)$/m.exec(release)?.[1]
    const targets = await this.run('apt-get', [
      'indextargets',
      '--format',
      '$(ORIGIN) $(CODENAME) $(REPO_URI)',
    ])
    const listed = targets
      .split('\n')
      .filter(line => line.startsWith(`Debian ${codename} `))
      .map(line => line.split(' ')[2] ?? '')
    if (listed.length > 0) return [...new Set(listed)]
    // If apt's lists were deleted, as they are in container images, the mirror can only be found in apt's configuration.
    const planned = await this.run('apt-get', ['update', '--print-uris'])
    const pattern = new RegExp(`^'(\\S+/)dists/${codename}/InRelease'`, 'gm')
    return [...planned.matchAll(pattern)].map(match => match[1] ?? '')
  }

  private run(command: string, args: readonly string[], cwd?: string): Promise<string> {
    return runTool(command, args, { environment: this.environment, ...(cwd && { cwd }) })
  }
}

/** Points apt at private lists, caches and sources. @returns the apt options. */
async function privateApt(draft: string, sources: string): Promise<string[]> {
  const folders = ['lists/partial', 'cache/archives/partial', 'sources.d']
  for (const folder of folders) await mkdir(join(draft, 'apt', folder), { recursive: true })
  const sourceList = join(draft, 'apt', 'sources.list')
  await writeFile(sourceList, sources)
  const settings = {
    'Dir::Etc::sourcelist': sourceList,
    'Dir::Etc::sourceparts': join(draft, 'apt', 'sources.d'),
    'Dir::State::lists': join(draft, 'apt', 'lists'),
    'Dir::Cache': join(draft, 'apt', 'cache'),
    'Acquire::Languages': 'none',
  }
  return [
    ...Object.entries(settings).flatMap(([name, value]) => ['-o', `${name}=${value}`]),
    ...commonOptions(),
  ]
}

/** The options passed to every apt call. */
function commonOptions(): string[] {
  // Otherwise apt waits minutes for an unresponsive mirror.
  const patience = ['Acquire::Retries=0', 'Acquire::http::Timeout=10', 'Acquire::https::Timeout=10']
  // When run as root, apt switches to a user that cannot write to our folder, and prints a warning each time.
  const sandbox = process.getuid?.() === 0 ? ['APT::Sandbox::User=root'] : []
  return [...patience, ...sandbox].flatMap(setting => ['-o', setting])
}
