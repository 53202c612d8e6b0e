import type { World } from './state'

const textOf = (html: string) =>
  html
    .replace(/<head>.*<\/head>|<[^>]*>/gs, ' ')
    .replace(/&#(\d+);/g, (_, code) => String.fromCharCode(Number(code)))
    .replace(/[ \n]+/g, ' ')
    .trim()

/** Opens a link's or session's page over HTTP, as a customer would. The redirect after a payment is reported, not followed. */
export async function openPage(world: World, url: string) {
  if (new URL(url).origin !== world.url()) throw new Error(`${url} is not a page of this stand-in.`)
  const page = await fetch(url)
  const html = await page.text()
  const id = page.url.split('/').at(-1) ?? ''
  return {
    isOpen: html.includes('<form'),
    text: textOf(html),
    /** `intentId` is set once the session is complete. */
    async pay(
      card: 'good' | 'declined' = 'good',
    ): Promise<{ intentId?: string; location?: string; text: string }> {
      const response = await fetch(page.url, {
        method: 'POST',
        body: new URLSearchParams({ card }),
        redirect: 'manual',
      })
      const session = world.contexts().flatMap(({ sessions }) => sessions.get(id) ?? [])[0]
      const intentId = session?.status === 'complete' && session.payment_intent
      const location = response.headers.get('location')
      return {
        text: textOf(await response.text()),
        ...(intentId ? { intentId } : {}),
        ...(location ? { location } : {}),
      }
    },
  }
}
