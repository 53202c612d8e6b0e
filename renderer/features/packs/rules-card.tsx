import type { OfflinePackState } from '#shared/packs/contract'
import type { OfflinePackRules } from '#shared/packs/pack'
import { terminal } from '../../transport'
import { Card } from '../../ui/card'
import { CheckBox } from '../../ui/check-box'
import { FailureCallout } from '../../ui/failure-callout'
import { Select } from '../../ui/select'
import { laterText } from '../../ui/text/later'
import { useAction } from '../../ui/use-action'

const text = laterText.packsText.rules
const optionsOf = (numbers: number[], label: (n: number) => string) =>
  [...new Set(numbers)].map(n => ({ value: String(n), label: label(n) }))

/** The venue's offline pack settings. Each change is saved immediately. */
export function RulesCard({ pack: { rules, tills } }: { pack: OfflinePackState }) {
  const { minutesBefore, blanks: manualTickets, prints, notWindows } = rules
  const { state, run } = useAction(
    async (wanted: Partial<OfflinePackRules>) => void (await terminal.packs.setRules(wanted)),
  )
  return (
    <Card title={text.title}>
      <div className="grid px-4 py-3">
        <div className="mb-1 grid grid-cols-2 gap-2">
          <Select
            label={text.before}
            value={String(minutesBefore)}
            options={optionsOf([30, 60, 90, 120, 240, 480, minutesBefore], text.minutes)}
            onValue={value => run({ minutesBefore: Number(value) })}
          />
          <Select
            label={text.blanks}
            value={String(manualTickets)}
            options={optionsOf([10, 20, 40, 60, 99, manualTickets], String)}
            onValue={value => run({ blanks: Number(value) })}
          />
        </div>
        <CheckBox label={text.prints} checked={prints} onChecked={isOn => run({ prints: isOn })} />
        {tills.length > 1 &&
          tills.map(({ terminalId, name }) => (
            <CheckBox
              key={terminalId}
              label={text.isWindow(name)}
              checked={!notWindows.includes(terminalId)}
              onChecked={isOn =>
                run({
                  notWindows: isOn
                    ? notWindows.filter(own => own !== terminalId)
                    : [...notWindows, terminalId],
                })
              }
            />
          ))}
        <FailureCallout state={state} />
      </div>
    </Card>
  )
}
