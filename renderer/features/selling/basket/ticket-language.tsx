import { knownLanguage, languageNames, languages } from '#shared/base/language'
import { hasSecondLanguage, languageFor } from '#shared/base/venue-languages'
import { useTill } from '../../../sale/page-till'
import { useTerminal } from '../../../stores/terminal'
import { Button } from '../../../ui/button'
import { classes } from '../../../ui/classes'
import { useIsAnswerKey } from '../../../ui/confirm-prompt'
import { languagesText } from '../../../ui/text'
import { keyOf } from '../keys/keys'

/** Whether the basket offers a choice of language. A language taken from the customer's profile can always be changed. */
export const offersLanguage = (): boolean =>
  useTill.getState().language !== undefined || hasSecondLanguage(useTerminal.getState().welcome?.languages)

/** Switches this customer's tickets to the next language. The venue's default is restored for the next customer. */
export function nextTicketLanguage(): void {
  const usual = languageFor('tickets', useTerminal.getState().welcome?.languages)
  useTill.setState(({ language = usual }) => {
    const next = languages[(languages.indexOf(language) + 1) % languages.length]
    return { language: next === usual ? undefined : next }
  })
}

/** Sets the ticket language to the customer's preferred language, if they have one. */
export function takeLanguageOf(preferred: string | undefined): void {
  const language = knownLanguage(preferred)
  if (language) useTill.setState({ language })
}

export function TicketLanguage() {
  const usual = languageFor(
    'tickets',
    useTerminal(state => state.welcome?.languages),
  )
  const chosen = useTill(state => state.language)
  const name = languageNames[chosen ?? usual]
  const keys = keyOf('ticketLanguage')
  const isKeyTaken = useIsAnswerKey(keys)
  if (!offersLanguage()) return null
  return (
    <span className="ml-auto flex shrink-0" title={languagesText.ofTickets(name)}>
      {/* Do not take the focus, so that Enter still completes the sale. */}
      <Button
        kind="quiet"
        size="tight"
        {...(!isKeyTaken && { keys })}
        keyTip="left"
        onMouseDown={event => event.preventDefault()}
        onClick={nextTicketLanguage}
      >
        <span className={classes(chosen && 'text-accent')}>{name}</span>
      </Button>
    </span>
  )
}
