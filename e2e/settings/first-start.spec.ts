import { startFakePrinter } from '../../electron/tools/testing/fake-printer/index'
import { savedFile } from '../drivers/saved-file'
import { scan } from '../drivers/scanner'
import { expect, test } from '../fixtures'

test('row 29: a German venue sets up its till, sells to an English customer, and keeps its accounts in German', async ({
  startTill,
}) => {
  await using printer = await startFakePrinter()
  const till = await startTill({ nodes: 1 })
  const page = await till.openWindow()
  const field = (label: string) => page.getByLabel(label, { exact: true }).and(page.locator('input, select'))
  const click = (name: string) => page.getByRole('button', { name }).click()
  const find = async (words: string, name: RegExp) => {
    await page.keyboard.press('Control+k')
    await page.getByRole('dialog').getByRole('combobox').fill(words)
    await page.getByRole('dialog').getByRole('option', { name }).click()
    await expect(page.getByRole('dialog')).toBeHidden()
  }

  await test.step('the first admin and the venue', async () => {
    await page.getByRole('combobox', { name: 'Language' }).selectOption('Deutsch')
    await field('Ihr Name').fill('Jürgen Groß')
    await field('Benutzername').fill('juergen')
    await field('Passwort').fill('leuchtturm-7')
    await page.getByRole('combobox', { name: 'Land' }).selectOption('Deutschland')
    await click('Admin anlegen')
    await expect(page.getByText('in Ihrem Land möglicherweise nicht zulässig')).toBeVisible()
    await field('Name').fill('Kammerspiele')
    await field('Ort').fill('Kiel')
    await field('PLZ').fill('24103')
    const currency = page.getByRole('combobox', { name: 'Standardwährung' })
    await field('Zeitzone').fill('Europe/Berlin')
    await expect(currency).toHaveValue('EUR')
    await page.getByLabel('Steuersatz').fill('700')
    await page.keyboard.press('Enter')
    await expect(page.getByText('Noch nicht gespeichert: Steuer', { exact: true })).toBeVisible()
    await page.getByLabel('Steuersatz').fill('7')
    await page.keyboard.press('Enter')
    await expect(page.getByText('Gespeichert. Es gilt an jeder Kasse.')).toBeVisible()
  })

  await test.step('printer, drawer, scanner and computer', async () => {
    await page.getByRole('combobox', { name: 'Anschluss' }).selectOption('Im Netzwerk')
    await field('Adresse').fill('127.0.0.1')
    await field('Port').fill(String(printer.port))
    await page.keyboard.press('Enter')
    await click('Testticket drucken')
    await printer.printed(1)
    expect(printer.sheets[0]?.lines.join()).toMatch(/KAMMERSPIELE.*Testticket.*Kein Einlass/)
    await click('Lade öffnen')
    await printer.kicked(1)
    const code = printer.sheets[0]?.code ?? ''
    await page.getByLabel('das Testticket scannen').click()
    await scan(page, code.replace('YZ', 'ZY'))
    await expect(page.getByText('Der Scanner tippt falsche Zeichen')).toBeVisible()
    await scan(page, code)
    await expect(page.getByText('Der Scanner funktioniert')).toBeVisible()
    await expect(page.getByRole('listitem', { name: 'Computer' })).toContainText(
      /Die Uhr zeigt.*sind frei.*Firewall/,
    )
  })

  await test.step('Ctrl+K finds settings by everyday words, and a real venue sees no test device', async () => {
    await find('Mehrwertsteuer', /Verwaltung → Geld/)
    await expect(page.getByRole('heading', { level: 1 })).toHaveText('Geld')
    await expect(page.getByLabel('Art der Steuer')).toBeFocused()
    await expect(page.getByLabel('Steuersatz')).toHaveValue('7')
    await find('Kartenleser', /Diese Kasse/)
    const cardTerminals = page.locator('select:focus option')
    await expect(cardTerminals).toHaveCount(3)
    await expect(cardTerminals.filter({ hasText: /Test|Simul|Übung/ })).toHaveCount(0)
    await find('Backup', /Sicherungen/)
    await expect(page.getByRole('heading', { level: 1 })).toHaveText('Sicherungen')
    await expect(page.getByRole('button', { name: 'Verkaufsbereit' })).toBeVisible()
  })

  await test.step('a translation makes English the venue’s second language', async () => {
    await find('Sprachen', /Verwaltung → /)
    await page.getByLabel('Ihre Bezeichnungen: English').fill('Vollpreis = Full price')
    await page.getByRole('button', { name: 'Speichern', disabled: false }).click()
    await expect(page.getByText('Gespeichert. Es gilt an jeder Kasse.')).toBeVisible()
  })

  await test.step('an event entered in German formats', async () => {
    await find('neue Produktion', /Veranstaltung anlegen/)
    await field('Beginn').fill('morgen 19.30 Uhr')
    await field('Name').fill('Die Räuber')
    await field('Art').fill('Schauspiel')
    await field('Ort').fill('Saal')
    await field('Plätze in Bereich 1').fill('80')
    await page.getByRole('textbox', { name: /Vollpreis/ }).fill('12,50')
    await click('Anlegen und verkaufen')
    await expect(page.getByRole('button', { name: 'Verkauf schließen' })).toBeVisible()
  })

  await test.step('a basket survives a change of display language', async () => {
    await page.getByRole('link', { name: 'Verkauf', exact: true }).click()
    await expect(page.getByRole('region', { name: 'Die Räuber' })).toBeVisible()
    for (const key of ['F1', 'Alt+y']) await page.keyboard.press(key)
    await click('Darstellung und Abmelden')
    await page.getByRole('menuitemradio', { name: 'English' }).click()
    await expect(page.getByRole('button', { name: /Exact cash.*€12.50/ })).toBeEnabled()
    await page.keyboard.press('Enter')
    // A new venue requires an open shift to take cash.
    await expect(field('Float')).toBeFocused()
    for (const key of [...'100', 'Enter', 'F1', 'Enter']) await page.keyboard.press(key)
    await printer.printed(3)
    expect(printer.sheets[1]?.lines.join()).toMatch(/19:30.*€12\.50.*Admits one person/)
    expect(printer.sheets[2]?.lines.join()).toMatch(/19:30.*12,50 €.*Gilt einmal/)
  })

  await test.step('the user’s language is restored at sign-in, and the accounts stay in German', async () => {
    await click('appearance and sign-out')
    await page.getByRole('menuitem', { name: 'Sign out' }).click()
    await field('Benutzername').fill('juergen')
    await field('Passwort').fill('leuchtturm-7')
    await page.keyboard.press('Enter')
    await page.getByRole('link', { name: 'Reports' }).click()
    await page
      .getByRole('navigation', { name: 'Reports' })
      .getByRole('link', { name: 'Sales', exact: true })
      .click()
    await page.getByLabel('Group by').selectOption('Payment method')
    await expect(page.getByRole('row', { name: /Cash.*€25.00/ })).toBeVisible({ timeout: 30_000 })
    await click('Export')
    const { bytes } = await savedFile(page, () =>
      page.getByRole('menuitem', { name: 'Table as CSV' }).click(),
    )
    expect(bytes.toString()).toContain('Bar;2;25,00;0,00;25,00')
  })
})
