import { typedPrice } from '#shared/base/money'
import { channel } from '#shared/orders/extras'
import { type SellingSettings, sellingSettings } from '#shared/settings/contract'
import { terminal } from '../../transport'
import { CheckBox } from '../../ui/check-box'
import { TextField } from '../../ui/field'
import { MoneyField } from '../../ui/money-field'
import { problemsIn } from '../../ui/problems-in'
import { amountText } from '../../ui/text'
import { settingsText } from '../../ui/text/later'
import { textProblem } from '../../ui/text-problem'
import { useAction } from '../../ui/use-action'
import { SettingsCard } from './parts/settings-card'
import { includedTaxOf, includedTaxProblems, taxKindOf, typedIncludedTax } from './parts/tax-draft'
import { useDraft } from './parts/use-draft'
import type { SellingCardProps } from './parts/use-settings'

const { charges: text, problems: say } = settingsText

const draftOf = (fee: SellingSettings['fee'], { tax }: SellingSettings) => ({
  hasFee: Boolean(fee),
  feeName: fee?.name ?? '',
  fee: fee ? amountText(fee.perTicketMinor, fee.currency) : '',
  channels: fee?.channels ?? channel.options,
  isRefunded: fee?.isRefunded ?? false,
  ...typedIncludedTax(fee?.tax, tax?.name),
})
type FeeDraft = ReturnType<typeof draftOf>

/** A rule that has its default is left out, so that a plain fee also works beside tills of the previous release. */
function feeOf(draft: FeeDraft, currency: string): SellingSettings['fee'] {
  const { hasFee, feeName, fee, channels, isRefunded } = draft
  const tax = includedTaxOf(draft)
  if (!hasFee) return null
  return {
    name: feeName.trim(),
    perTicketMinor: typedPrice(fee.trim(), currency) ?? 0,
    currency,
    ...(channels.length < channel.options.length && { channels }),
    ...(isRefunded && { isRefunded }),
    ...(tax && { tax }),
  }
}

const problemsOf = (draft: FeeDraft, currency: string) =>
  draft.hasFee
    ? problemsIn({
        feeName: textProblem(sellingSettings.shape.fee.unwrap().shape.name, draft.feeName, say),
        fee: typedPrice(draft.fee.trim(), currency)
          ? draft.channels.length === 0 && text.noChannel
          : say.amount(currency),
        ...includedTaxProblems(draft),
      })
    : {}

/** Sets one of the venue's two fees: its amount, where it is charged, its tax, and whether it is refunded. */
export function FeeCard({
  now,
  currency: ofVenue,
  onSaved,
  which = 'fee',
}: SellingCardProps & { which?: 'fee' | 'secondFee' }) {
  const currency = now[which]?.currency ?? ofVenue
  const { draft, seen, isDirty, set, forget } = useDraft(which, draftOf(now[which], now))
  const save = useAction(async () => {
    const [before, wanted] = [
      { ...now, [which]: feeOf(seen, currency) },
      { ...now, [which]: feeOf(draft, currency) },
    ]
    onSaved(await terminal.settings.setSelling({ seen: before, wanted }))
    forget()
  })
  const isTaxIncluded = taxKindOf(now) === 'included' || draft.rate !== ''
  return (
    <SettingsCard
      title={which === 'fee' ? text.title : text.secondTitle}
      isDirty={isDirty}
      state={save.state}
      findProblems={() => problemsOf(draft, currency)}
      onSave={save.run}
    >
      {problems => {
        const field = (name: 'feeName' | 'fee' | 'rate') => ({
          name,
          label: text[name],
          value: draft[name],
          error: problems[name],
          onValue: (value: string) => set({ [name]: value }),
        })
        return (
          <>
            <div className="col-span-2">
              <CheckBox
                label={which === 'fee' ? text.hasFee : text.hasSecondFee}
                checked={draft.hasFee}
                onChecked={hasFee => set({ hasFee })}
              />
            </div>
            {draft.hasFee && (
              <>
                <TextField {...field('feeName')} hint={text.feeNameHint} dir="auto" />
                <MoneyField {...field('fee')} currency={currency} hint={text.feeHint(currency)} />
                <div className="col-span-2">
                  <fieldset className="flex flex-wrap items-center gap-x-4">
                    <legend className="text-label">{text.channel}</legend>
                    {channel.options.map(name => (
                      <CheckBox
                        key={name}
                        label={text.channels[name]}
                        checked={draft.channels.includes(name)}
                        onChecked={isOn =>
                          set({
                            channels: channel.options.filter(one =>
                              one === name ? isOn : draft.channels.includes(one),
                            ),
                          })
                        }
                      />
                    ))}
                  </fieldset>
                  <CheckBox
                    label={text.isRefunded}
                    checked={draft.isRefunded}
                    onChecked={isRefunded => set({ isRefunded })}
                  />
                  <p className="text-ink-faint text-meta">
                    {text.refundHint} {!isTaxIncluded && text.addedTaxHint}
                  </p>
                </div>
                {isTaxIncluded && (
                  <TextField
                    {...field('rate')}
                    unit="%"
                    inputMode="decimal"
                    hint={text.rateHint}
                    className="figures text-right"
                  />
                )}
              </>
            )}
          </>
        )
      }}
    </SettingsCard>
  )
}
