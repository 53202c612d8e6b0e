import type { Catalogue } from '..'

export const brandingText: Catalogue['brandingText'] = {
  settings: {
    title: 'Logo und Kontaktdaten',
    logo: 'Logo',
    contact: 'Kontaktdaten',
    phone: 'Telefonnummer der Kasse',
    email: 'E-Mail-Adresse der Kasse',
    website: 'Website',
    hours: 'Öffnungszeiten',
    legal: 'AGB und Datenschutz',
    terms: 'Allgemeine Geschäftsbedingungen',
    privacy: 'Datenschutzerklärung',
  },
  logoHint:
    'Eine PNG- oder JPEG-Datei. Das Logo steht auf weißem Grund in E-Mails, auf PDF-Tickets, im Publikumsfenster und im Onlineshop.',
  legalHint: 'Reiner Text. Trennen Sie Absätze mit einer Leerzeile.',
  wrongEmail: 'Geben Sie eine E-Mail-Adresse ein, etwa karten@example.org.',
  wrongWebsite: 'Geben Sie eine Webadresse ein, etwa www.example.org.',
  tooLong: most => `Das ist zu lang. Geben Sie höchstens ${most} Zeichen ein.`,
  picture: 'Bild',
  pictureHint:
    'Eine JPEG- oder PNG-Datei für alle Termine dieser Produktion. Sie wird auf 1200 × 630 Pixel zugeschnitten.',
  choose: 'Datei wählen…',
  remove: 'Entfernen',
  none: 'Noch keines',
}
