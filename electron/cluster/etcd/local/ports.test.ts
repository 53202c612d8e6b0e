import { mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { markPort } from './port-marks'
import { drawPorts } from './ports'

let folder: string
const useAsTemporary = (path: string) => {
  for (const name of ['TMPDIR', 'TEMP']) vi.stubEnv(name, path)
}
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'ports-'))
  useAsTemporary(folder)
})
afterEach(() => {
  vi.unstubAllEnvs()
  rmSync(folder, { recursive: true })
})

const minutes = 60_000

it('never picks a recently allocated port, even if nothing is listening on it', {
  timeout: 2 * minutes,
}, async () => {
  // By chance alone, two such allocations would have twelve ports in common.
  const ports = [...(await drawPorts(400)), ...(await drawPorts(400))]
  expect(new Set(ports).size).toBe(800)
})

it('never picks a port of the cluster’s own nodes', async () => {
  const lower = Array.from({ length: 6_000 }, (_, n) => 20_000 + n)
  expect(Math.min(...(await drawPorts(40, lower)))).toBeGreaterThanOrEqual(26_000)
})

it('reserves a port for between five and ten minutes, and removes old marks', async () => {
  expect(await markPort(21_000, 4 * minutes)).toBe(true)
  expect(await markPort(21_000, 4 * minutes)).toBe(false)
  expect(await markPort(21_000, 9 * minutes)).toBe(false)
  expect(await markPort(21_000, 10 * minutes)).toBe(true)
  expect(readdirSync(folder)).toHaveLength(1)
})

it('allocates ports even if no mark can be written', async () => {
  writeFileSync(join(folder, 'file'), '')
  useAsTemporary(join(folder, 'file'))
  expect(await drawPorts(2)).toHaveLength(2)
})
