import { join } from 'node:path'
import { beforeAll, expect, it } from 'vitest'
import { describeOnWindows } from '../../tools/testing/wine'
import { contract } from './contract'

describeOnWindows('the platform layer on Windows', windows => {
  let script: string[]
  let outcomes: Record<string, string>

  async function run(what: 'cases' | 'checks') {
    const { stdout, stderr } = await windows.run([...script, what])
    expect(stdout, stderr).not.toBe('')
    return JSON.parse(stdout)
  }

  beforeAll(async () => {
    script = await windows.script(join(import.meta.dirname, '../../tools/testing/wine/run-contract.ts'))
    outcomes = await run('cases')
  })

  it.each(Object.keys(contract))('%s', title => expect(outcomes[title]).toBe('passed'))

  it('reads the clock and firewall settings, and returns "unknown" if there are none', async () => {
    const set = (key: string, name: string, value: string) =>
      windows.run([
        'reg',
        'add',
        `HKLM\\SYSTEM\\CurrentControlSet\\Services\\${key}`,
        '/v',
        name,
        '/d',
        value,
        '/f',
      ])
    const addRule = (action: string, program: string) =>
      set(
        'SharedAccess\\Parameters\\FirewallPolicy\\FirewallRules',
        action + program,
        `v2.30|Action=${action}|Active=TRUE|Dir=In|App=${program}|Name=Till|`,
      )
    const blocked = { name: 'Windows', program: 'C:\\Till\\node.exe' }
    expect(await run('checks')).toEqual({ clock: 'unknown', firewall: 'unknown' })

    await Promise.all([set('W32Time\\Parameters', 'Type', 'NoSync'), addRule('Allow', 'C:\\other.exe')])
    expect(await run('checks')).toEqual({ clock: false, firewall: blocked })

    await Promise.all([set('W32Time\\Parameters', 'Type', 'NTP'), addRule('Allow', 'c:\\till\\node.exe')])
    expect(await run('checks')).toEqual({ clock: true, firewall: 'open' })

    await addRule('Block', 'C:\\Till\\node.exe')
    expect(await run('checks')).toMatchObject({ firewall: blocked })
  })
})
