import type { Catalogue } from '..'
import { commonText } from './common'
import { count } from './format'

export const tonightText: Catalogue['tonightText'] = {
  day: 'Tag',
  choosing: '← und → wählen eine Vorstellung, eine Ziffer öffnet ihre Liste.',
  nothing: 'Heute ist spielfrei.',
  next: day => `Weiter zu ${day}`,
  toGuests: 'Ihre Gäste und die Wartenden stehen unter Ausfall.',
  postponedTo: start => `Verschoben auf ${start}`,
  sold: 'Verkauft',
  ofCapacity: (event, reserved) =>
    `von ${count(event.capacity)}${reserved > 0 ? `, ${count(reserved)} reserviert` : ''} · ${commonText.placesLeft(event)}`,
  cancelled: 'Die Vorstellung ist abgesagt',
  back: 'Alle Vorstellungen dieses Tages',
  topics: 'Listen dieser Vorstellung',
}
