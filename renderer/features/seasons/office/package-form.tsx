import { useRef, useState } from 'react'
import { useLocation } from 'wouter'
import { newId } from '#shared/base/ids'
import { typedPrice } from '#shared/base/money'
import { isSameName } from '#shared/events/venue-lists'
import { type Package, termsOfPackage } from '#shared/seasons/package'
import { useEvents } from '../../../stores/events'
import { timeZoneNow } from '../../../stores/terminal'
import { terminal } from '../../../transport'
import { Button } from '../../../ui/button'
import { Card } from '../../../ui/card'
import { CheckBox } from '../../../ui/check-box'
import { ConfirmPrompt, confirmIfNeeded } from '../../../ui/confirm-prompt'
import { FailureCallout } from '../../../ui/failure-callout'
import { TextField } from '../../../ui/field'
import { MoneyField } from '../../../ui/money-field'
import { typedCount } from '../../../ui/number-field'
import { Page } from '../../../ui/page'
import { Select } from '../../../ui/select'
import { formatMoney, named } from '../../../ui/text'
import { seasonsText } from '../../../ui/text/later'
import { useForm } from '../../../ui/use-form'
import { useRead } from '../../../ui/use-latest'
import { BackLink } from '../../settings/parts/back-link'
import { useVenueCurrency } from '../../settings/parts/use-venue-currency'
import { dateName } from '../words'
import { DateChoice } from './date-choice'
import { draftOf, fieldOf, type OfferedPackagePrice, type PackageDraft, readDraft } from './draft'
import { packagePath, packagesPath } from './paths'

const text = { ...seasonsText.packages, ...seasonsText.form }

/** Creates a package, or edits `pack`. */
export function PackageForm({
  pack,
  packages,
  onChanged,
}: {
  pack?: Package
  packages: Package[]
  onChanged(): Promise<void>
}) {
  const [, navigate] = useLocation()
  const [packageId] = useState(() => pack?.packageId ?? newId())
  const byId = useEvents(state => state.byId)
  const venueCurrency = useVenueCurrency()
  const currenciesOf = ({ eventIds }: PackageDraft) =>
    eventIds.map(eventId => byId.get(eventId)?.currency ?? pack?.currency ?? venueCurrency)
  // The available prices are derived from the draft, but the form validates the draft before the prices are known.
  const lastOffered = useRef<OfferedPackagePrice[]>([])
  const read = (typed: PackageDraft) => readDraft(typed, lastOffered.current, currenciesOf(typed))
  const isTaken = (name: string) =>
    packages.some(other => other.packageId !== packageId && isSameName(other.name, name.trim()))
  const { draft, set, field, problems, submit, action } = useForm<PackageDraft, void>({
    blank: () => draftOf(pack),
    keptAs: `package ${pack?.packageId}`,
    problemsOf: typed => ({
      ...(isTaken(typed.name) && { name: text.problems.sameName }),
      ...read(typed).problems,
    }),
    async send(typed) {
      await terminal.seasons.set({
        operationId: newId(),
        packageId,
        seen: pack && termsOfPackage(pack),
        wanted: read(typed).terms,
      })
      await onChanged()
      navigate(packagePath(packageId))
    },
    onFailed: onChanged,
  })
  const { eventIds } = draft
  const common = useRead(
    async () => (eventIds.length > 0 ? terminal.seasons.zones({ eventIds }) : undefined),
    eventIds.join(),
  )
  const isLeftOver = (price: OfferedPackagePrice) =>
    !common.answer?.prices.some(candidate => fieldOf(candidate) === fieldOf(price))
  const offered: OfferedPackagePrice[] = [
    ...new Map(
      [...(common.answer?.prices ?? []), ...(pack?.prices ?? []).filter(isLeftOver)].map(price => [
        fieldOf(price),
        price,
      ]),
    ).values(),
  ]
  lastOffered.current = offered
  const [currency = venueCurrency] = currenciesOf(draft)
  const share = Math.min(1, (typedCount(draft.choose) || eventIds.length) / eventIds.length)
  const singlesOf = ({ singlesMinor = 0 }: OfferedPackagePrice) => Math.round(singlesMinor * share)
  const oddDates = (common.answer?.odd ?? [])
    .flatMap(eventId => byId.get(eventId) ?? [])
    .map(date => dateName(date, timeZoneNow()))
  const dearer = offered.find(
    price =>
      price.singlesMinor &&
      (typedPrice(draft.prices[fieldOf(price)]?.trim() ?? '', currency) ?? 0) > singlesOf(price),
  )
  return (
    <Page
      title={pack?.name ?? text.add}
      intro={text.intro}
      before={
        <BackLink href={pack ? packagePath(packageId) : packagesPath} label={pack?.name ?? text.title} />
      }
    >
      <form
        onSubmit={event => {
          event.preventDefault()
          confirmIfNeeded(
            dearer &&
              text.dearer(
                `${named(dearer.zone)}, ${named(dearer.priceName)}`,
                formatMoney(singlesOf(dearer), currency),
              ),
            () => submit(event),
          )
        }}
        noValidate
        className="flex min-h-0 flex-col gap-3 overflow-y-auto"
      >
        <Card className="shrink-0">
          <div className="grid grid-cols-3 items-start gap-3 p-4">
            <TextField {...field('name')} label={text.name} autoComplete="off" dir="auto" autoFocus />
            <TextField
              {...field('choose')}
              label={text.choose}
              hint={text.chooseHint}
              inputMode="numeric"
              autoComplete="off"
            />
            <Select
              {...field('follows')}
              label={text.follows}
              // Until the renewal has run, a new subscriber could take an existing subscriber's seat.
              onValue={follows => set({ follows, ...(!pack && { isOnSale: !follows }) })}
              options={[
                { value: '', label: text.noneBefore },
                ...packages
                  .filter(other => other.packageId !== packageId)
                  .map(other => ({ value: other.packageId, label: other.name })),
              ]}
            />
          </div>
        </Card>
        <DateChoice chosen={eventIds} problem={problems.find} onChosen={next => set({ eventIds: next })} />
        <Card title={text.prices} className="shrink-0">
          <div className="grid grid-cols-4 narrow:grid-cols-3 items-start gap-3 p-4">
            <p className="col-span-full text-ink-soft">
              {offered.length > 0
                ? text.pricesHint
                : eventIds.length > 0 && common.answer
                  ? `${text.noZones} ${oddDates.length > 0 ? text.leaveOut(oddDates.join('; ')) : ''}`
                  : text.noDates}
            </p>
            {pack?.renewsUntil && <p className="col-span-full text-warn">{text.renewalsKeepPrice}</p>}
            {offered.map(price => {
              const name = fieldOf(price)
              return (
                <MoneyField
                  key={name}
                  {...{ name, currency }}
                  label={`${named(price.zone)}, ${named(price.priceName)}`}
                  hint={price.singlesMinor && formatMoney(singlesOf(price), currency)}
                  value={draft.prices[name] ?? ''}
                  error={problems[name]}
                  onValue={typed => set({ prices: { ...draft.prices, [name]: typed } })}
                />
              )
            })}
          </div>
        </Card>
        <ConfirmPrompt />
        <FailureCallout state={action.state.status === 'failed' ? action.state : common.state} />
        <div className="flex shrink-0 items-center justify-between pb-1">
          <CheckBox label={text.onSale} checked={draft.isOnSale} onChecked={isOnSale => set({ isOnSale })} />
          <Button type="submit" kind="primary" keys="Enter" busy={action.busy}>
            {text.save}
          </Button>
        </div>
      </form>
    </Page>
  )
}
