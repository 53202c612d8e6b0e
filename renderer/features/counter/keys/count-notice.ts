import { formatMoney, typedMinor } from '#shared/domain/money'
import type { Adding, Notice } from '../../../till/rules/notices'
import { mostAtOnce } from '../../../till/rules/picks'
import { counterText } from '../text'
import type { DoubtfulCount } from './typed-count'

/**
 * Digits before a price key that cannot be taken for a count just so: what is wrong with them, or whether they are one.
 * Enter takes one ticket, and the digits for the cash that they probably are; so nobody holds half a house by habit.
 */
export function countNotice(
  meant: DoubtfulCount,
  typed: string,
  { priceName, ...wish }: Omit<Adding, 'count'> & { priceName: string },
  currency = '',
): Notice {
  const text = counterText.counts
  if (meant.means === 'none') return { tone: 'warn', ...text.none }
  const cashMinor = typedMinor(typed, currency) ?? 0
  const one = {
    does: 'add' as const,
    ...wish,
    count: 1,
    typed,
    label: text.one(priceName, formatMoney(cashMinor, currency, 'short')),
  }
  if (meant.means === 'too-many') return { tone: 'warn', ...counterText.atMost(mostAtOnce), remedy: one }
  const { count } = meant
  const all = { does: 'add' as const, ...wish, count, label: text.all(count, priceName) }
  return { tone: 'warn', ...text.ask(count, priceName), isCount: true, remedy: one, others: [all] }
}
