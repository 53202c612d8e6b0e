import type { Branding } from '#shared/branding/branding'

const [logoHash, posterHash] = ['1'.repeat(32), '2'.repeat(32)]

export const exampleBranding = {
  phone: '0431 555 0100',
  email: 'karten@hafen.example',
  website: 'https://hafen.example',
  hours: 'Mo–Sa 10–19 Uhr',
  terms: 'Jedes Ticket gilt für eine Person.\n\nBei einer Absage erstatten wir den vollen Preis.',
  privacy: 'Ihre Daten verwenden wir nur für Ihre Bestellung.',
  logo: logoHash,
  pictures: { 'salt-road': { large: posterHash, small: posterHash } },
} satisfies Branding
