import { Slot } from '../../declared/slot'
import { Button } from '../../ui/button'
import { FailureCallout } from '../../ui/failure-callout'
import { Page } from '../../ui/page'
import { settingsText } from '../../ui/text/later'
import { ChargesCard } from './charges-card'
import { FreeTicketsCard } from './free-tickets-card'
import { HouseCard } from './house-card'
import { LanguagesCard } from './languages-card'
import { useSettings } from './parts/use-settings'
import { TimesCard } from './times-card'

const text = settingsText

/** The settings of the house, and those of this till. */
export function SettingsPage() {
  const { settings, setSettings, state, run } = useSettings()
  return (
    <Page title={text.title} intro={text.intro}>
      <div className="-mx-4 -mb-4 min-h-0 grow overflow-y-auto px-4 pb-4">
        <div className="grid max-w-180 gap-3">
          {state.status === 'failed' && (
            <div className="grid justify-items-start gap-3">
              <FailureCallout state={state} />
              <Button onClick={() => void run()}>{text.again}</Button>
            </div>
          )}
          {settings && (
            <>
              <HouseCard now={settings.house} onSaved={house => setSettings({ ...settings, house })} />
              <ChargesCard
                now={settings.selling}
                currency={settings.house?.currency ?? 'EUR'}
                onSaved={selling => setSettings({ ...settings, selling })}
              />
              <TimesCard now={settings.selling} onSaved={selling => setSettings({ ...settings, selling })} />
              <FreeTicketsCard
                now={settings.selling}
                onSaved={selling => setSettings({ ...settings, selling })}
              />
              <LanguagesCard />
            </>
          )}
          {(settings || state.status === 'failed') && <Slot name="settings" together />}
        </div>
      </div>
    </Page>
  )
}
