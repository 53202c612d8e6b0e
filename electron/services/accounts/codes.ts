import { hash, randomInt } from 'node:crypto'
import { bulkhead } from 'cockatiel'
import { type CodePurpose, codeDigits, codeMinutes } from '#shared/accounts/code'
import { newId } from '#shared/base/ids'
import { Refusal } from '#shared/contract/refusals'
import { allUnder } from '../../cluster/etcd/all-under'
import { put, unchanged } from '../../cluster/etcd/txn'
import { keyspace } from '../../data/keyspace'
import { settingOf } from '../../data/replica'
import { instantOf } from '../../platform/clock'
import type { Uses } from '../../terminal/uses'
import { codeMail } from './letter'

const minuteMs = 60_000
const hourMs = 3_600_000
const dayMs = 86_400_000
const lifeMs = codeMinutes * minuteMs
const triesAtMost = 5
/** After this many codes in a day, a new one is sent only once the previous one has expired. */
const quickCodes = 5
/** Anyone can request codes for any address, so they must not use up the mail provider's limit and delay tickets. */
const codesPerHour = 100

/** Identifies a code. `passwordMark` belongs to the account that is requesting the address. */
interface CodeRequest {
  purpose: CodePurpose
  email: string
  passwordMark?: string
}

const kind = keyspace.mailCode
const hashOf = (email: string) => hash('sha256', email.toLowerCase())
const drawn = () => String(randomInt(10 ** codeDigits)).padStart(codeDigits, '0')

/** Emailed codes. Their rate limits are stored in the cluster, so they apply across tills, devices and shops. */
export function createCodes({ connection, replica, clock }: Uses<'connection' | 'replica' | 'clock'>) {
  /** Codes may take half of a daily limit. Unknown addresses count too, or the budget would reveal who is a customer. */
  async function requireBudget() {
    const perDay = settingOf(replica.state, 'mail')?.perDay ?? Number.POSITIVE_INFINITY
    const budget = Math.min(codesPerHour, Math.ceil(perDay / 2 / 24))
    const sent = (await allUnder(connection, kind.prefix())).flatMap(kv =>
      kind.read(kv).sentAt.map(Date.parse),
    )
    const retryAfterMs = (sent.sort((a, b) => a - b).at(-budget) ?? 0) + hourMs - clock.now()
    if (retryAfterMs > 0) throw new Refusal('MAIL_CODE_PAUSED', { retryAfterMs })
  }

  async function read({ purpose, email, passwordMark }: CodeRequest) {
    const key = kind.key(purpose, hashOf(email))
    const kv = await connection.get(key)
    const stored = kv && kind.read(kv)
    const own = stored?.passwordMark === passwordMark ? stored : undefined
    const valid = own && own.triesLeft > 0 && Date.parse(own.until) > clock.now() ? own : undefined
    return { key, compare: [unchanged(key, kv?.modRevision ?? 0)], stored, own, valid }
  }

  /** One at a time, so that a burst of requests cannot all pass the budget. */
  const sending = bulkhead(1, Number.MAX_SAFE_INTEGER)

  return {
    wasSent: async (asked: CodeRequest) => (await read(asked)).own !== undefined,

    /**
     * If a code is still valid, it is sent again, so that a stranger's request cannot invalidate a code that its owner is
     * typing.
     * @param to if it has no `username`, no email is sent but everything else is the same
     * @throws Refusal `MAIL_CODE_PAUSED`
     */
    send: (
      asked: CodeRequest,
      { username, language }: { username: string | undefined; language?: string | undefined },
    ) =>
      sending.execute(async () => {
        const { purpose, email, passwordMark } = asked
        for (;;) {
          const { key, compare, stored, valid } = await read(asked)
          const earlier = (stored?.sentAt ?? []).filter(at => Date.parse(at) > clock.now() - dayMs)
          const pauseMs = earlier.length >= quickCodes ? lifeMs : valid ? minuteMs : 0
          const retryAfterMs = Math.max(0, ...earlier.map(Date.parse)) + pauseMs - clock.now()
          if (retryAfterMs > 0) throw new Refusal('MAIL_CODE_PAUSED', { retryAfterMs })
          await requireBudget()

          const at = instantOf(clock)
          const until = new Date(Date.parse(at) + lifeMs).toISOString()
          const code = valid ?? { mailedCode: drawn(), passwordMark, triesLeft: triesAtMost }
          const leaseId = await connection.leases.grant(dayMs / 1_000)
          const success = [put(key, kind.encode({ ...code, until, sentAt: [...earlier, at] }), { leaseId })]
          if (username)
            success.push(
              codeMail.queue({
                mailId: `code.${newId()}`,
                to: { username, address: email },
                isNameless: true,
                data: { purpose, hash: hashOf(email) },
                at,
                notAfter: until,
                language,
              }),
            )
          if ((await connection.txn({ compare, success })).succeeded) return
        }
      }),

    /**
     * Each attempt is counted before it is answered, so concurrent guesses gain nothing.
     * @throws Refusal `MAIL_CODE_WRONG`, `MAIL_CODE_OVER`
     */
    async redeem(asked: CodeRequest, typed: string) {
      for (;;) {
        const { key, compare, valid } = await read(asked)
        if (!valid) throw new Refusal('MAIL_CODE_OVER', {})
        const isRight = typed === valid.mailedCode
        const triesLeft = isRight ? 0 : valid.triesLeft - 1
        const success = [put(key, kind.encode({ ...valid, triesLeft }), { ignoreLease: true })]
        if (!(await connection.txn({ compare, success })).succeeded) continue
        if (isRight) return
        throw triesLeft > 0
          ? new Refusal('MAIL_CODE_WRONG', { triesLeft })
          : new Refusal('MAIL_CODE_OVER', {})
      }
    },
  }
}
