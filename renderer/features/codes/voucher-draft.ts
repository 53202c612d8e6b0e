import { id } from '#shared/base/ids'
import { instantAt, localAt } from '#shared/base/local-time'
import { typedMinor, typedPrice } from '#shared/base/money'
import { type VoucherSettings, type VoucherView, voucherSettings } from '#shared/codes/contract'
import { drawCode } from '../../ui/draw-code'
import { momentProblem } from '../../ui/moment-problem'
import { typedCount } from '../../ui/number-field'
import { problemsIn } from '../../ui/problems-in'
import { amountText, count } from '../../ui/text'
import { codesText } from '../../ui/text/later'
import { textProblem } from '../../ui/text-problem'
import { typedBasisPoints } from '../../ui/typed-numbers'

/** The voucher form's values as typed, with times in the venue's time zone. */
export interface VoucherDraft {
  code: string
  name: string
  kind: VoucherSettings['discount']['kind']
  /** A percentage or an amount. */
  figure: string
  maxUses: string
  from: string
  until: string
  eventIds: string[]
  isForAll: boolean
}

const problem = codesText.problems
/** Two four-letter groups are enough for a suggested code, because a voucher costs the venue a few tickets at most. */
const groups = 2

export const newVoucher = (): VoucherDraft => ({
  code: drawCode(groups),
  name: '',
  kind: 'percentage',
  figure: '',
  maxUses: '',
  from: '',
  until: '',
  eventIds: [],
  isForAll: true,
})

export function voucherDraftOf(voucher: VoucherView, timeZone: string, currency: string): VoucherDraft {
  const { code, name, discount, maxUses, from, until, eventIds } = voucher
  const local = (instant: string | undefined) => (instant ? localAt(Date.parse(instant), timeZone) : '')
  const figure =
    discount.kind === 'percentage'
      ? count(discount.basisPoints / 100)
      : amountText(discount.kind === 'amount' ? discount.amountMinor : discount.priceMinor, currency)
  return {
    code,
    name,
    kind: discount.kind,
    figure,
    maxUses: maxUses === undefined ? '' : String(maxUses),
    from: local(from),
    until: local(until),
    eventIds: eventIds ?? [],
    isForAll: eventIds === undefined,
  }
}

/**
 * The draft's validation errors, keyed by field name.
 * @param madeAtMs the creation time of a new voucher; its expiry must be later than this
 */
export function voucherProblems(
  draft: VoucherDraft,
  timeZone: string,
  currency: string,
  madeAtMs = Number.NEGATIVE_INFINITY,
): Partial<Record<string, string>> {
  const { code, name, kind, figure, maxUses, from, until, eventIds, isForAll } = draft
  const uses = typedCount(maxUses)
  const [begins, ends] = [instantAt(from, timeZone), instantAt(until, timeZone)]
  const minor = typedMinor(figure.trim(), currency)
  return problemsIn({
    code: code.trim() === '' ? problem.missing : id.safeParse(code.trim()).success ? undefined : problem.code,
    name: textProblem(voucherSettings.shape.name, name, problem),
    figure:
      kind === 'percentage'
        ? basisPointsOf(figure) === undefined && problem.share
        : kind === 'amount'
          ? !minor && problem.amount
          : typedPrice(figure.trim(), currency) === undefined && problem.price,
    maxUses:
      maxUses.trim() !== '' &&
      !voucherSettings.shape.maxUses.unwrap().safeParse(uses).success &&
      problem.uses,
    from: momentProblem(from, timeZone),
    until:
      momentProblem(until, timeZone) ??
      (ends !== undefined &&
        (begins !== undefined && ends <= begins ? problem.window : ends <= madeAtMs && problem.past)),
    events: !isForAll && eventIds.length === 0 && problem.events,
  })
}

/** Converts a draft that passes `voucherProblems` into a voucher's settings. */
export function voucherFrom(draft: VoucherDraft, timeZone: string, currency: string): VoucherSettings {
  const { name, kind, figure, maxUses, from, until, eventIds, isForAll } = draft
  const at = (local: string) => {
    const instant = instantAt(local, timeZone)
    return instant === undefined ? undefined : new Date(instant).toISOString()
  }
  const minor = typedMinor(figure.trim(), currency) ?? 0
  const discount: VoucherSettings['discount'] =
    kind === 'percentage'
      ? { kind, basisPoints: basisPointsOf(figure) ?? 0 }
      : kind === 'amount'
        ? { kind, amountMinor: minor }
        : { kind, priceMinor: minor }
  const [begins, ends, uses] = [at(from), at(until), typedCount(maxUses)]
  return {
    name: name.trim(),
    discount,
    ...(uses && { maxUses: uses }),
    ...(begins && { from: begins }),
    ...(ends && { until: ends }),
    ...(!isForAll && { eventIds }),
  }
}

/** Parses a percentage into basis points (`12.5` becomes 1250). Returns undefined unless it is between 0.01 and 100. */
function basisPointsOf(typed: string): number | undefined {
  return typedBasisPoints(typed) || undefined
}
