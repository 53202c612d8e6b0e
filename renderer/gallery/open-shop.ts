import { type ShopProcedure, shopContract } from '#shared/shop/contract'

/** Shows the online shop at `path`. Its calls get these responses, and any others fail as if the shop were unreachable. */
export async function openShop(
  path: string,
  answers: Partial<Record<ShopProcedure, object>>,
  asked: URLSearchParams,
) {
  window.fetch = async request => {
    const name = (request as Request).url.split('/').at(-1) as ShopProcedure
    if (!answers[name]) throw new TypeError('Failed to fetch')
    const { data, error } = shopContract[name]['~orpc'].outputSchema?.safeParse(answers[name]) ?? {}
    if (error) reportError(new Error(`The gallery has no valid answer to the shop’s ${name}: ${error}`))
    return Response.json({ json: data })
  }
  localStorage.setItem('ticketcd.shop.language', asked.get('language') ?? 'en')
  history.replaceState(null, '', path)
  await import('../shop')
  const theme = asked.get('theme')
  if (theme === 'light' || theme === 'dark') document.documentElement.dataset.theme = theme
}
