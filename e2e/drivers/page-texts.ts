import type { Page } from '@playwright/test'

/** Every text of a page that a person reads or hears, except code and what was typed. */
export const textsOf = (page: Page): Promise<string[]> =>
  page.evaluate(() =>
    [...document.querySelectorAll('body *')]
      .filter(each => !each.closest('code, pre, textarea, .font-mono'))
      .flatMap(each => [
        ...[...each.childNodes].map(node => node.nodeValue),
        ...['aria-label', 'title', 'placeholder'].map(name => each.getAttribute(name)),
      ])
      .filter(text => text !== null),
  )
