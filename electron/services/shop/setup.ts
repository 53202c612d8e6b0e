import { Refusal } from '#shared/contract/refusals'
import type { Service } from '#shared/contract/service'
import { coded } from '#shared/languages/coded'
import { type AccessCode, codeProblem, plainCode } from '#shared/shop/settings'
import { keyspace } from '../../data/keyspace'
import { settingOf } from '../../data/replica'
import type { Actor } from '../../terminal/audit-log'
import { editRecord } from '../../terminal/edit-record'
import type { TerminalParts } from '../../terminal/uses'
import { stripeModeOf } from '../stripe'
import { shopSettingsOf } from './parts'

const kind = keyspace.config.accessCodes
const withoutSecret = ({ opensAt, priceTypes, productionIds }: AccessCode) => ({
  opensAt,
  priceTypes,
  productionIds,
})

/** What the shop still needs, and its access codes. */
export function createSetup(
  options: TerminalParts,
): Service<'onlineShop', 'setup' | 'addCode' | 'removeCode'> {
  const { replica } = options
  const edit = (by: Actor) => ({ kind, key: kind.key(), by, what: coded.thing.onlineShop() })
  const onWritten = (revision: number) => replica.reached(revision)
  return {
    async setup() {
      const { state } = replica
      const { terminalId: host, address } = shopSettingsOf(state)
      const { terms, privacy } = settingOf(state, 'branding') ?? {}
      const mode = stripeModeOf(state)
      const hasKey = settingOf(state, 'stripeStatus')?.keyAt.includes(host ?? options.terminalId)
      const has = {
        stripe: mode === 'simulation' || (mode && hasKey),
        email: settingOf(state, 'mail'),
        legal: terms && privacy,
        address,
      }
      return {
        till: host
          ? { name: state.terminals.get(host)?.name ?? host, isRunning: state.presences.has(host) }
          : undefined,
        missing: (Object.keys(has) as (keyof typeof has)[]).filter(need => !has[need]),
        accessCodes: settingOf(state, 'accessCodes')?.accessCodes ?? [],
      }
    },

    async addCode(by, { operationId, wanted }) {
      await editRecord(options, { ...edit(by), operationId }, (stored = { accessCodes: [] }) => {
        const problem = codeProblem(wanted, stored.accessCodes)
        // The page checks the codes that it shows, so a duplicate was added by somebody else.
        if (problem === 'taken') throw new Refusal('EDITED_MEANWHILE', { what: edit(by).what })
        if (problem) throw new Refusal('BAD_REQUEST', { issues: [{ path: 'wanted', message: problem }] })
        const value = { ...stored, accessCodes: [...stored.accessCodes, wanted] }
        return { value, action: 'access-code-added', detail: withoutSecret(wanted), onWritten }
      })
    },

    async removeCode(by, { code }) {
      await editRecord(options, edit(by), stored => {
        const gone = stored?.accessCodes.find(one => plainCode(one.code) === plainCode(code))
        if (!stored || !gone) return { value: stored }
        const value = { ...stored, accessCodes: stored.accessCodes.filter(one => one !== gone) }
        return { value, action: 'access-code-removed', detail: withoutSecret(gone), onWritten }
      })
    },
  }
}
