import { Suspense } from 'react'
import { Redirect, useLocation, useRoute } from 'wouter'
import { mayCall } from '#shared/users/roles'
import { inOrder, type SettingDeclaration, type SettingsPageName, settingsPath } from '../../declared/feature'
import { useDeclared } from '../../declared/features'
import { useUser } from '../../stores/session'
import { Button } from '../../ui/button'
import { FailureCallout } from '../../ui/failure-callout'
import { Page } from '../../ui/page'
import { setupPath } from '../../ui/paths'
import { setupText, settingsText as text } from '../../ui/text/later'
import { useAskedField } from './parts/asked-field'
import { SavedTogether } from './parts/saved-together'
import { ReadSettings, useSettings } from './parts/use-settings'

/** The settings page named in the URL, with the cards that capabilities have declared for it. */
export function SettingsPage() {
  const [, params] = useRoute<{ page: SettingsPageName }>('/manage/settings/:page')
  return params ? <Cards page={params.page} /> : <Redirect to={settingsPath('house')} replace />
}

function Cards({ page }: { page: SettingsPageName }) {
  const [, navigate] = useLocation()
  const role = useUser()?.role
  const read = useSettings()
  const cards = inOrder(useDeclared('settings')).filter(
    card => card.page === page && mayCall(card.needs, role),
  )
  const setUp = page === 'till' && <Button onClick={() => navigate(setupPath)}>{setupText.title}</Button>
  return (
    <SavedTogether>
      <Page {...text.pages[page]} actions={setUp}>
        <div className="-mx-4 -mb-4 relative min-h-0 grow overflow-y-auto px-4 pb-4">
          <div className="grid max-w-180 gap-3">
            {read.state.status === 'failed' && (
              <div className="grid justify-items-start gap-3">
                <FailureCallout state={read.state} />
                <Button onClick={() => void read.run()}>{text.again}</Button>
              </div>
            )}
            {cards.length === 0 && <p className="text-ink-soft">{text.house.adminOnly}</p>}
            {(read.settings || read.state.status === 'failed') && (
              <ReadSettings value={read}>
                <Suspense>
                  {cards.map(card => (
                    <Declared key={card.also} card={card} />
                  ))}
                </Suspense>
              </ReadSettings>
            )}
          </div>
        </div>
      </Page>
    </SavedTogether>
  )
}

/** Scrolls a card into view and focuses it when it is opened from the command palette. */
function Declared({ card: { also, Component } }: { card: SettingDeclaration }) {
  const box = useAskedField(also)
  return (
    <div ref={box} tabIndex={-1} className="outline-none empty:hidden">
      <Component />
    </div>
  )
}
