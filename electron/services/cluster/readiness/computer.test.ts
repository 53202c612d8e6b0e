import { mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, it, onTestFinished, vi } from 'vitest'
import { lookAtComputer } from './computer'

it.skipIf(process.platform !== 'linux')(
  'queries Linux’s clock and firewall tools, and copes without them (Linux only)',
  async () => {
    const folder = await mkdtemp(join(tmpdir(), 'ticketcd-computer-'))
    vi.stubEnv('PATH', folder)
    onTestFinished(async () => {
      vi.unstubAllEnvs()
      await rm(folder, { recursive: true })
    })
    expect(await lookAtComputer(folder)).toMatchObject({
      isClockSet: 'unknown',
      firewall: 'unknown',
      canStayAwake: 'unknown',
    })
    await writeFile(join(folder, 'timedatectl'), '#!/bin/sh\necho yes', { mode: 0o755 })
    await writeFile(join(folder, 'systemctl'), '#!/bin/sh\n[ "$2" = firewalld ] && echo active', {
      mode: 0o755,
    })
    expect(await lookAtComputer(folder)).toMatchObject({ isClockSet: true, firewall: { name: 'firewalld' } })
  },
)
