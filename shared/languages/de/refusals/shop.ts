import type { shopRefusals } from '../../../shop/refusals'
import type { RefusalTexts } from '../../sentence'

export const shopSentences: RefusalTexts<typeof shopRefusals> = {
  SHOP_CLOSED: () => ({
    what: 'Der Onlineshop kann gerade keine Zahlungen annehmen.',
    next: 'Bitte versuchen Sie es später erneut.',
  }),
  CODE_NOT_ACCEPTED: () => ({
    what: 'Dieser Code gilt nicht für diese Bestellung.',
    next: 'Prüfen Sie den Code und versuchen Sie es erneut.',
  }),
  SEAT_STRANDED: () => ({
    what: 'Bei dieser Auswahl bliebe ein einzelner Platz frei.',
    next: 'Rücken Sie auf, oder lassen Sie mindestens zwei Plätze frei.',
  }),
  WHEELCHAIR_SPACE_NEEDED: () => ({
    what: 'Einen Begleitplatz gibt es nur zusammen mit seinem Rollstuhlplatz.',
    next: 'Wählen Sie beide, oder entfernen Sie den Begleitplatz.',
  }),
  TOO_MANY_TRIES: () => ({
    what: 'Es gab zu viele Versuche.',
    next: 'Bitte versuchen Sie es später erneut.',
  }),
}
