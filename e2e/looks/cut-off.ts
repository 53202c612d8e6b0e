import type { Page } from '@playwright/test'

/**
 * Finds text that is cut off. Text is `spilled` if it overflows its button or the window, and `shortened` if it ends in
 * an ellipsis, which the layout allows.
 */
export const cutOff = (page: Page) =>
  page.evaluate(async () => {
    for (let frame = 0; frame < 2; frame++) await new Promise(requestAnimationFrame)
    const shown = [...document.querySelectorAll<HTMLElement>('body *')].filter(
      each => each.clientWidth > 1 && each.textContent && each.checkVisibility(),
    )
    const isTooWide = (each: Element) => each.scrollWidth > each.clientWidth + 2
    const hasEllipsis = (each: Element) => getComputedStyle(each).textOverflow === 'ellipsis'
    const hasBadge = (each: Element) => each.querySelector('.absolute') !== null
    const scrolls = (each: Element | null): boolean =>
      each !== null &&
      ((getComputedStyle(each).overflowX === 'auto' && isTooWide(each)) || scrolls(each.parentElement))
    const topBar = [...(document.querySelector('header')?.querySelectorAll<HTMLElement>('a, button') ?? [])]
    const overlapsNext = (each: HTMLElement) => {
      const next = topBar.includes(each) ? topBar[topBar.indexOf(each) + 1] : undefined
      const [left, right] = [each.getBoundingClientRect(), next?.getBoundingClientRect()]
      return right !== undefined && right.top < left.bottom && right.left < left.right - 1
    }
    const spills = (each: HTMLElement) =>
      overlapsNext(each) ||
      (isTooWide(each) && !hasEllipsis(each) && !hasBadge(each)) ||
      (each.getBoundingClientRect().right > innerWidth + 1 && !scrolls(each))
    const textsOf = (all: HTMLElement[]) => [...new Set(all.map(each => each.innerText.replace(/\s+/g, ' ')))]
    return {
      spilled: textsOf(shown.filter(each => each.matches('button, a, label, th, h1, h2') && spills(each))),
      shortened: textsOf(shown.filter(each => hasEllipsis(each) && isTooWide(each))),
    }
  })
