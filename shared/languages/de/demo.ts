import type { Catalogue } from '..'
import { count, isOne } from './format'

const tickets = (howMany: number) => `${count(howMany)} ${isOne(howMany) ? 'Karte' : 'Karten'}`

export const demoText: Catalogue['demoText'] = {
  name: 'Beispielhaus',
  hide: 'Diese Leiste ausblenden',
  end: {
    title: 'Beispielhaus beenden?',
    body: 'Die Kasse startet leer neu, damit Sie Ihr eigenes Haus einrichten oder anderen Kassen beitreten können. Alles aus dem Beispielhaus, auch Ihre Änderungen, kommt in einen Unterordner des Datenordners.',
    keep: 'Beispielhaus behalten',
    confirm: 'Beispielhaus beenden',
  },
  shopHint:
    'Kaufen Sie eine Karte wie Ihre Kunden, ohne echtes Geld. Der Zugangscode FRIENDS schaltet Mitgliederpreise frei.',
  secondCashier: 'Zweite Kassiererin',
  begins: name => `${name} öffnet ihre Kasse.`,
  sold: (name, till, howMany, event) => `${name} hat an ${till} ${tickets(howMany)} für ${event} verkauft.`,
  soldInAll: (name, howMany) => `${name} hat in ihrer Schicht ${tickets(howMany)} verkauft.`,
  stopped: {
    enough: name => `${name} hat alle bedient und ihre Kasse geschlossen.`,
    'few-left': name => `${name} überlässt Ihnen die letzten Plätze.`,
    failed: name => `${name} konnte nicht weiterverkaufen. Schalten Sie sie wieder ein.`,
  },
}
