import { typedMinor } from '#shared/base/money'
import type { Adding, Notice } from '../../../sale/rules/notices'
import { mostAtOnce } from '../../../sale/rules/picks'
import { counterText, formatMoney, named } from '../../../ui/text'
import type { CountWarning } from './typed-count'

/**
 * The notice shown when doubtful digits are typed before a price key. It either explains why they are not a valid ticket
 * count or asks whether they are meant as one. Enter adds one ticket and treats the digits as cash, so that pressing it
 * out of habit cannot hold half the house.
 */
export function countNotice(
  meant: CountWarning,
  typed: string,
  { priceName, ...request }: Omit<Adding, 'count'> & { priceName: string },
  currency = '',
): Notice {
  const text = counterText.counts
  if (meant.means === 'none') return { tone: 'warn', ...text.none, stopsEnter: true }
  const cashMinor = typedMinor(typed, currency) ?? 0
  const one = {
    does: 'add' as const,
    ...request,
    count: 1,
    typed,
    label: text.one(named(priceName), formatMoney(cashMinor, currency, 'short')),
  }
  if (meant.means === 'too-many') return { tone: 'warn', ...counterText.atMost(mostAtOnce), remedy: one }
  const { count } = meant
  const all = { does: 'add' as const, ...request, count, label: text.all(count, named(priceName)) }
  return { tone: 'warn', ...text.ask(count, named(priceName)), isCount: true, remedy: one, others: [all] }
}
