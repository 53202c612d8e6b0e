import type { Page } from '@playwright/test'

/** All text on a page that is visible or read aloud, except code and user input. */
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
