import { join } from 'node:path'
import { capability, type Terminal } from '../../terminal/capability'
import type { Computer } from '../../terminal/computer'
import type { Routes } from '../../terminal/routes'
import { createLogs } from './service'

export const logsCapability = capability({
  start: (terminal: Terminal & { computer: Computer }) => ({
    logs: terminal.running.add(createLogs({ ...terminal, folder: join(terminal.computer.dataDir, 'logs') })),
  }),
  routes: ({ logs }): Routes<'logs'> => ({ logs }),
})
