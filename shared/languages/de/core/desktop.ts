/** The menus and dialogs of the desktop application. */
export const desktop = {
  File: 'Datei',
  'New window': 'Neues Fenster',
  'Close window': 'Fenster schließen',
  Quit: 'Beenden',
  Edit: 'Bearbeiten',
  View: 'Ansicht',
  'Actual size': 'Originalgröße',
  Larger: 'Größer',
  Smaller: 'Kleiner',
  'Full screen': 'Vollbild',
  Help: 'Hilfe',
  'Open data folder': 'Datenordner öffnen',
  About: 'Über',
  Undo: 'Rückgängig',
  Redo: 'Wiederholen',
  'The PDF could not be created': 'Das PDF ließ sich nicht erstellen',
  'Choose Export, then “Print…”, and select a printer that saves to a file.':
    'Wählen Sie Export, dann „Drucken…“, und einen Drucker, der in eine Datei speichert.',
  OK: 'OK',
  Cancel: 'Abbrechen',
  '{} was not saved.': '{} wurde nicht gespeichert.',
  '{} was not opened.': '{} wurde nicht geöffnet.',
  'The box office saves only its own tables, pictures and documents.':
    'Die Kasse speichert nur ihre eigenen Tabellen, Bilder und Dokumente.',
  'Nothing can be written to {}.': 'In {} lässt sich nichts schreiben.',
  'There is no space left in {}.': 'In {} ist kein Platz mehr.',
  'Another program has the file open.': 'Ein anderes Programm hat die Datei geöffnet.',
  'Choose another place…': 'Anderen Ort wählen…',
  'This computer has no program that opens PDF files.':
    'Auf diesem Computer gibt es kein Programm, das PDF-Dateien öffnet.',
  'Save it…': 'Speichern…',
}
