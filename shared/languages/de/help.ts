import type { Catalogue } from '..'

export const helpText: Catalogue['helpText'] = {
  search: 'Im Handbuch suchen',
  nothing: 'Keine Seite enthält diese Wörter. Suchen Sie auf Englisch, oder öffnen Sie den Inhalt.',
  back: 'Zurück',
  contents: 'Inhalt',
  close: 'Schließen',
  language: 'Das Handbuch gibt es nur auf Englisch.',
}
