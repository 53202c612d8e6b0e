import { useLocation, useSearch } from 'wouter'
import { useConnection } from '../../../transport'
import { useHelpTopic } from '../../../ui/help-topic'
import { KeyedButton } from '../../../ui/keyed-button'
import { tonightPath } from '../../../ui/paths'
import { doorPath } from '../notice'
import { text } from '../words'
import { Scanning } from './scanning'
import { Setup } from './setup'
import { useDoorState } from './use-door'

/** The door screen on a till. `?for=` identifies the performance that the user came from, and `?setup` shows the set-up form. */
export function DoorStation() {
  const [, navigate] = useLocation()
  const asked = new URLSearchParams(useSearch())
  const state = useDoorState()
  const isLost = useConnection(({ status }) => status !== 'connected')
  useHelpTopic('counter/door')
  const eventId = asked.get('for') ?? state?.choice?.eventId
  const endSetup = () => {
    // The usher may have navigated away before the till responded.
    if (window.location.hash.startsWith(`#${doorPath}`)) navigate(doorPath, { replace: true })
  }
  const leave = (
    <KeyedButton
      keys="F8"
      size="touch"
      onPress={() => navigate(eventId ? tonightPath(eventId, 'door') : '/')}
    >
      {text.leave}
    </KeyedButton>
  )
  if (!state) return <main className="grid h-full animate-appear place-content-center">{leave}</main>
  if (!state.choice || asked.has('setup') || eventId !== state.choice.eventId)
    return (
      <Setup state={state} eventId={eventId} onDone={endSetup}>
        {leave}
      </Setup>
    )
  return (
    <Scanning state={state} lost={isLost && text.lost.till}>
      <KeyedButton keys="F7" size="touch" onPress={() => navigate(`${doorPath}?setup`, { replace: true })}>
        {text.setup.title}
      </KeyedButton>
      {leave}
    </Scanning>
  )
}
