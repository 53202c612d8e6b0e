import type { OsChecks } from '../model'
import { serviceNumber, serviceText, serviceTexts } from './registry'

const disabled = 4
const policy = 'SharedAccess\\Parameters\\FirewallPolicy'
const profiles = ['DomainProfile', 'StandardProfile', 'PublicProfile']

export const checks: OsChecks = {
  async isClockSynchronised() {
    const source = serviceText('W32Time\\Parameters', 'Type')
    if (source === undefined) return 'unknown'
    return source !== 'NoSync' && serviceNumber('W32Time', 'Start') !== disabled
  },

  async firewall(program) {
    const switches = profiles.map(profile => serviceNumber(`${policy}\\${profile}`, 'EnableFirewall'))
    if (switches.every(isOn => isOn === 0)) return 'open'
    const rules = serviceTexts(`${policy}\\FirewallRules`)
    if (rules === undefined) return 'unknown'
    // A rule looks like `v2.30|Action=Allow|Active=TRUE|Dir=In|App=C:\…|`. Block rules take precedence over allow rules.
    const wanted = ['active=true', 'dir=in', `app=${program.toLowerCase()}`]
    const ours = rules
      .map(rule => rule.toLowerCase().split('|'))
      .filter(fields => wanted.every(field => fields.includes(field)))
    const isAllowed = ours.length > 0 && ours.every(fields => fields.includes('action=allow'))
    return isAllowed ? 'open' : { name: 'Windows', program }
  },
}
