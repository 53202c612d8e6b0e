import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import type { BackgroundJob } from '../../cluster/background-job'
import { capability, type Terminal } from '../../terminal/capability'
import { impatient } from '../../terminal/patience'
import { Running } from '../../terminal/running'
import { startCapabilities } from '../../terminal/start'

const services = join(import.meta.dirname, '../../services')

it('starts and recovers each floor and starts its background jobs before the next, and skips capabilities not used in training', async () => {
  const steps: string[] = []
  const noting = (name: string) => ({
    start: (_: Terminal) => ({ [name]: steps.push(`${name} starts`) }),
    recover: async () => void steps.push(`${name} recovers`),
    backgroundJobs: () => [
      {
        begin: () => steps.push(`${name} begins`),
        close: () => void steps.push(`${name} ends`),
      } as unknown as BackgroundJob,
    ],
  })
  const inTraining = (name: string) => capability({ alsoIn: ['training'], ...noting(name) })
  const floors = [[inTraining('a'), capability(noting('mail')), inTraining('b')], [inTraining('c')]] as const
  const running = new Running()
  await startCapabilities(floors, 'training', { running, patience: impatient } as Terminal)
  await running.close()
  expect(steps.join(', ')).toBe(
    'a starts, b starts, a recovers, b recovers, a begins, b begins, c starts, c recovers, c begins, c ends, b ends, a ends',
  )
})

it('gives a test copy the capabilities of training and its own, but no background jobs', async () => {
  const steps: string[] = []
  const noting = (name: string) => ({
    start: (_: Terminal) => ({ [name]: steps.push(name) }),
    backgroundJobs: () => [{ begin: () => steps.push('job') } as unknown as BackgroundJob],
  })
  const floor = [
    capability({ alsoIn: ['training'], ...noting('orders') }),
    capability(noting('mail')),
    capability({ alsoIn: ['test-copy'], ...noting('reports') }),
  ] as const
  await startCapabilities([floor], 'test-copy', { running: new Running(), patience: impatient } as Terminal)
  expect(steps).toEqual(['orders', 'reports'])
})

it('has no service file that is outside a capability', () => {
  expect(readdirSync(services, { withFileTypes: true }).filter(entry => entry.isFile())).toEqual([])
})

it('lets only orders and selling reference an order’s key', () => {
  const naming = readdirSync(services, { recursive: true, encoding: 'utf8' })
    .filter(path => /(?<!\.test)\.ts$/.test(path))
    .filter(path => /\bkeyspace\.order\b/.test(readFileSync(join(services, path), 'utf8')))
    .map(path => path.split(/[\\/]/)[0])
  expect(new Set(naming)).toEqual(new Set(['orders', 'selling']))
})
