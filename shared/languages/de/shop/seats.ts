import type { Catalogue } from '../..'
import type { Sentence } from '../../sentence'
import { count, isOne, tickets } from '../format'

const say = (what: string, next: string): Sentence => ({ what, next })

export const shopSeatsText: Catalogue['shopSeatsText'] = {
  back: 'Zurück zu allen Terminen',
  views: { best: 'Bestplatz', map: 'Saalplan', list: 'Liste' },
  limit: n => `Sie können bis zu ${tickets(n)} je Bestellung buchen.`,
  left: n => `${count(n)} frei`,
  findSeats: 'Plätze suchen',
  release: 'Tickets freigeben',
  findWheelchair: 'Rollstuhlplatz wählen',
  companionFor: price => `Der Begleitplatz daneben kostet ${price}.`,
  onlyWheelchairs: 'Nur noch Rollstuhlplätze frei',
  nothingChosen: 'Noch keine Tickets gewählt',
  showTickets: 'Ihre Tickets ein- oder ausblenden',
  singleSeat: 'Einzelplatz',
  stranded: seat =>
    say(`${seat} bliebe einzeln frei.`, 'Rücken Sie auf, oder lassen Sie mindestens zwei Plätze frei.'),
  lost: seats =>
    say(
      `${isOne(seats.length) ? 'Dieser Platz wurde' : 'Diese Plätze wurden'} gerade vergeben: ${seats.join('; ')}.`,
      'Bitte wählen Sie neu.',
    ),
  spaceNeeded: say(
    'Einen Begleitplatz gibt es nur zusammen mit seinem Rollstuhlplatz.',
    'Wählen Sie beide, oder wenden Sie sich an die Kasse, wenn Sie den Rollstuhlplatz schon gebucht haben.',
  ),
  restricted: (seat, why) => say(`${seat} hat eine eingeschränkte Sicht.`, why),
  companionAdded: say(
    'Wir haben den Begleitplatz hinzugefügt.',
    'Entfernen Sie ihn, wenn Sie ihn nicht brauchen.',
  ),
}
