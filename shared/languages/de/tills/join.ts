import type { Catalogue } from '../..'
import { count } from '../format'

export const joinText: Catalogue['joinText'] = {
  title: 'Laufenden Kassen beitreten',
  code: 'Einladungscode',
  hint: 'Ein Admin erstellt ihn unter Cluster → Kassen, an einem Computer mit den Daten.',
  submit: 'Beitreten',
  restoredElsewhere:
    'Wurde das Haus auf einem anderen Computer eingespielt, treten Sie trotzdem bei. Diese Kasse startet neu und bringt ihre Verkäufe mit.',
  joinAnyway: 'Trotzdem beitreten',
  joined: 'Diese Kasse ist beigetreten.',
  restart: 'Starten Sie sie neu, um mit den anderen zu verkaufen.',
  starting: 'Sie startet neu und verkauft dann mit den anderen.',
  blocked: 'Der Code wurde angenommen, doch die Verbindung zu den Daten des Hauses ist blockiert.',
  missing: letters =>
    `${count(Math.abs(letters))} Zeichen ${letters > 0 ? 'zu wenig' : 'zu viel'}: Ein Code hat acht Fünfergruppen.`,
  wrongGroup: (group, number) =>
    `In Gruppe ${number}, „${group}“, ist ein Tippfehler. Vergleichen Sie mit der anderen Kasse.`,
}
