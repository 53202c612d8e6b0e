import { type Feature, type SidePage, settingsPath } from '../../declared/feature'
import { useTerminal } from '../../stores/terminal'
import { loadedLater } from '../../ui/loaded-later'
import { languagesText } from '../../ui/text'
import { region } from '../../ui/text/language'

const cards = () => import('./cards')
const SettingsPage = loadedLater('SettingsPage', () => import('./settings-page'))

export const feature: Feature = {
  pages: [
    { path: '/manage/settings', help: 'office/settings', Component: SettingsPage },
    ...(['house', 'branding', 'money', 'selling', 'till', 'mail'] as const).map(
      (page, at): SidePage => ({
        path: settingsPath(page),
        help: page === 'money' ? 'office/tax-and-fees' : 'office/settings',
        entry: {
          place: 90 + at,
          group: 'settings',
          also: 'settings',
          name: words => words.settingsText.pages[page].title,
        },
        Component: SettingsPage,
      }),
    ),
    {
      path: '/manage/payment-methods',
      help: 'office/payment-methods',
      entry: {
        place: 92.5,
        group: 'settings',
        also: 'paymentMethods',
        name: words => words.paymentMethodsText.title,
      },
      Component: loadedLater('PaymentMethodsPage', () => import('./payment-methods/payment-methods-page')),
    },
  ],
  settings: [
    {
      page: 'house',
      place: 1,
      needs: 'manager',
      also: 'house',
      words: words => words.settingsText.house,
      fieldWords: words => words.venueFieldsText,
      Component: loadedLater('VenueSection', cards),
    },
    {
      page: 'house',
      place: 2,
      needs: 'manager',
      also: 'country',
      words: words => words.settingsText.country,
      Component: loadedLater('CountryCard', cards),
    },
    {
      page: 'house',
      place: 3,
      needs: 'manager',
      also: 'languages',
      words: () => languagesText,
      Component: loadedLater('LanguagesCard', cards),
    },
    {
      page: 'money',
      place: 1,
      needs: 'manager',
      also: 'tax',
      words: words => words.settingsText.tax,
      ownName: () =>
        useTerminal.getState().welcome?.charges?.tax?.name ??
        useTerminal.getState().welcome?.charges?.addedTaxes?.[0]?.name,
      Component: loadedLater('Tax', cards),
    },
    {
      page: 'money',
      place: 2,
      needs: 'manager',
      also: 'fee',
      words: words => words.settingsText.charges,
      ownName: () => useTerminal.getState().welcome?.charges?.fee?.name,
      Component: loadedLater('Fee', cards),
    },
    {
      page: 'money',
      place: 3,
      needs: 'manager',
      also: 'fee',
      words: words => ({ title: words.settingsText.charges.secondTitle }),
      ownName: () => useTerminal.getState().welcome?.charges?.secondFee?.name,
      Component: loadedLater('SecondFee', cards),
    },
    {
      page: 'money',
      place: 20,
      needs: 'manager',
      also: 'rounding',
      words: words => words.settingsText.rounding,
      isOffered: () => Boolean(region) || useTerminal.getState().welcome?.goods?.currency === 'EUR',
      Component: loadedLater('Rounding', cards),
    },
    {
      page: 'selling',
      place: 1,
      needs: 'manager',
      also: 'times',
      words: words => words.settingsText.times,
      Component: loadedLater('Times', cards),
    },
    {
      page: 'selling',
      place: 2,
      needs: 'manager',
      also: 'free',
      words: words => words.settingsText.free,
      Component: loadedLater('FreeTickets', cards),
    },
  ],
}
