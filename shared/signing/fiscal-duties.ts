/** The countries whose till regulations this application does not meet, each with a source. The README has the same links. */
export const barredCountries = [
  { country: 'AT', source: 'https://docs.pretix.eu/trust/fiscal/austria/' },
  { country: 'FR', source: 'https://pasteque.org/Retour-des-attestations-individuelles-de-conformite' },
  { country: 'DE', source: 'https://docs.pretix.eu/trust/fiscal/germany/' },
  {
    country: 'IT',
    source:
      'https://www.siae.it/it/cosa-facciamo/servizi-collaborazione-altri-enti/agenzia-delle-entrate/biglietterie-automatizzate-controllo-accessi/',
  },
  { country: 'PT', source: 'https://portal.occ.pt/en/node/12748' },
  {
    country: 'SE',
    source: 'https://verksamt.se/en/industry/find-permits/permit/cash-register-certification-UKR1959',
  },
] as const
