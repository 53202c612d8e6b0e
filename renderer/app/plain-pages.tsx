import { PlainPage } from '../ui/plain-page'
import { Spinner } from '../ui/spinner'
import { appText, commonText } from '../ui/text'

/** Shown when the page has no access key, or the wrong key for this terminal. Explains how to get the right one. */
export function WrongAddress({ why }: { why: 'noKey' | 'foreignKey' }) {
  const { title, body } = appText[why]
  return (
    <PlainPage title={title}>
      <p className="max-w-[56ch] text-ink-soft">{body}</p>
      <p className="max-w-[56ch] text-label">{appText.rightAddress}</p>
    </PlainPage>
  )
}

/** Shown during the initial connection, but only after 200 ms. */
export function Connecting() {
  return (
    <div className="h-full animate-appear" role="status">
      <PlainPage title={appText.connecting.title} icon={<Spinner />}>
        <p className="text-ink-soft">{commonText.product}</p>
      </PlainPage>
    </div>
  )
}

/** Shown to a signed-in user whose role has no screens. */
export function NoScreens({ role }: { role: string }) {
  return (
    <PlainPage title={appText.noScreens.title(role)}>
      <p className="text-ink-soft">{appText.noScreens.body}</p>
    </PlainPage>
  )
}
