import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest'
import {
  describe as describeOutcome,
  playwrightReport,
  runSideBySide,
  runStep,
  total,
  vitestReport,
} from './steps.mjs'

let folder
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'steps-'))
})
afterEach(() => rmSync(folder, { recursive: true, force: true }))

const script = (name, code, rest = {}) => ({ name, args: ['-e', code], ...rest })

/** A step that writes a report, as vitest does, and exits with the given status. */
function reporting(report, status) {
  const path = join(folder, 'report.json')
  const code = `require('fs').writeFileSync(${JSON.stringify(path)}, ${JSON.stringify(JSON.stringify(report))}); process.exit(${status})`
  return script('tests', code, { report: { path, read: vitestReport('any').read } })
}

const vitest = (passed, failed, pending = 0) => ({
  numPassedTests: passed,
  numFailedTests: failed,
  numPendingTests: pending,
  numTodoTests: 0,
  testResults: [],
})

describe('a step', () => {
  it('without tests of its own counts as one', async () => {
    expect(await runStep(script('good', ''))).toMatchObject({ passed: 1, failed: 0, skipped: 0 })
    expect(await runStep(script('bad', 'process.exit(3)'))).toMatchObject({
      passed: 0,
      failed: 1,
      skipped: 0,
    })
  })

  it('counts the tests listed in its report', async () => {
    expect(await runStep(reporting(vitest(5, 0, 2), 0))).toMatchObject({ passed: 5, failed: 0, skipped: 2 })
    expect(await runStep(reporting(vitest(5, 2), 1))).toMatchObject({ passed: 5, failed: 2, skipped: 0 })
  })

  it('fails if it exits with an error but no failed test, or if it ran no tests', async () => {
    expect(await runStep(reporting(vitest(5, 0), 1))).toMatchObject({ passed: 5, failed: 1 })
    expect(await runStep(reporting(vitest(0, 0, 4), 0))).toMatchObject({ passed: 0, failed: 1, skipped: 4 })
  })

  it('fails if it wrote no report, and ignores the report from an earlier run', async () => {
    await runStep(reporting(vitest(5, 0), 0))
    const { report } = reporting(vitest(0, 0), 0)
    expect(await runStep(script('crashed', '', { report }))).toMatchObject({ passed: 0, failed: 1 })
  })

  it('reports its progress while it runs', async () => {
    const said = vi.spyOn(process.stderr, 'write').mockReturnValue(true)
    const stop = join(folder, 'stop')
    const lines = JSON.stringify(' ✓ etcd a.test.ts\n     ✓ a slow test\n ❯ etcd b.test.ts')
    const code = `console.log(${lines}); setInterval(() => fs.existsSync(${JSON.stringify(stop)}) && process.exit(), 10)`
    const report = { ...vitestReport('any'), path: join(folder, 'report.json') }
    const running = runStep(script('tests', code, { report }), { progressEveryMs: 10 })
    try {
      await expect
        .poll(() => said.mock.lastCall?.[0], { timeout: 20_000 })
        .toMatch(/^… tests, \d+ s: 2 files done\n$/)
    } finally {
      writeFileSync(stop, '')
      await running
      said.mockRestore()
    }
  })

  it('shows its output only when it fails', async () => {
    const said = status => runStep(script('talks', `console.log('a finding'); process.exit(${status})`))
    expect(describeOutcome(await said(0))).toMatch(/^✓ talks \(1 passed, 0 failed, 0 skipped, \d+\.\d s\)$/)
    expect(describeOutcome(await said(1))).toMatch(/^✗ talks \(.*\)\n {4}a finding$/)
  })
})

describe('many steps', () => {
  it('all run even if some fail, and their counts are added up', async () => {
    const seen = []
    const steps = [script('bad', 'process.exit(1)'), script('good', ''), reporting(vitest(3, 1, 1), 1)]
    const outcomes = await runSideBySide(steps, ({ name }) => seen.push(name))
    expect(seen.sort()).toEqual(['bad', 'good', 'tests'])
    expect(total(outcomes)).toEqual({ passed: 4, failed: 2, skipped: 1 })
  })
})

it('counts a spec that passed only on a retry as failed', () => {
  const stats = { expected: 7, flaky: 1, unexpected: 2, skipped: 3 }
  expect(playwrightReport('any').read({ stats, suites: [] })).toMatchObject({ passed: 7, failed: 3 })
})
