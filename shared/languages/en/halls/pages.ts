import { count, counted, isOne, seats } from '../format'

/** Text for the hall, layout and version pages. */
export const hallsText = {
  title: 'Halls',
  intro: 'Your halls and their seating plans.',
  back: 'Back to halls',
  notFound: 'This hall no longer exists.',
  noVenue: 'You can draw a plan now and publish it once the venue has a name.',
  none: {
    title: 'No halls yet',
    body: 'Name your first hall, then type, import or draw its seating plan. Once you publish the plan, you can put events on sale. You can change it later, even after tickets have been sold.',
  },
  newHall: 'New hall',
  create: 'Create hall',
  firstLayout: 'Usual layout',
  takeLoose: (n: number) => `Start with the ${seats(n)} that the venue already sells`,
  form: {
    name: 'Hall name',
    capacity: 'Licensed capacity',
    capacityHint: 'Optional. Seating plans cannot exceed this number.',
    noName: 'Enter a name.',
    nameTaken: 'This name is already in use.',
    noCapacity: 'Enter a whole number above zero, or leave it blank.',
  },
  save: 'Save',
  cancel: 'Cancel',
  open: 'Edit plan',
  putOnSale: 'Put on sale',
  move: 'Move performances…',
  moreFor: (name: string) => `More options for ${name}`,
  licensedFor: (n: number) => `Licensed for ${count(n)}`,
  editedBy: (name: string, till: string, since: string) =>
    `${name} has been editing this hall at ${till} since ${since}.`,
  version: (n: number) => `Version ${n}`,
  states: { draft: 'Draft', published: 'Published', retired: 'Retired', other: 'Other' },
  performances: (n: number) => counted(n, 'upcoming performance'),
  earlier: (n: number) => `Show ${counted(n, 'earlier version')}`,
  noPlan: 'No seating plan yet.',
  hall: {
    edit: 'Name and capacity…',
    remove: 'Remove hall…',
    askRemove: (name: string) => `Remove ${name} and all its plans? This cannot be undone.`,
    yesRemove: 'Remove hall',
  },
  layoutActions: {
    copy: 'Duplicate layout…',
    rename: 'Rename layout…',
    discard: 'Discard draft…',
    retire: 'Retire published version…',
    name: 'Layout name',
    nameHint: 'For example, “With orchestra pit” or “Cabaret”.',
    create: 'Create layout',
    askDiscard: 'Discard all unpublished changes?',
    yesDiscard: 'Discard draft',
    askRetire:
      'This layout will no longer be available for new performances. Existing performances will keep it.',
    yesRetire: 'Retire version',
  },
  layout: {
    undo: 'Undo (Ctrl+Z)',
    redo: 'Redo (Ctrl+Y)',
    type: 'Type',
    import: 'Import',
    publish: 'Publish',
    unsaved: 'Saving…',
    restore: 'Start a draft from this version',
    notSaved: 'Not saved',
    keptHere: 'Your changes are stored on this computer and will be saved as soon as possible.',
    leftOver: {
      shown: {
        title: 'Your unsaved changes have been restored.',
        body: 'Choose Undo to see the plan without them.',
      },
      'under-undo': {
        title: 'This plan has been edited since you made your unsaved changes.',
        body: 'Choose Undo before closing this window to get your version back.',
      },
    },
    notRaised:
      'The draft was saved but not published, because tills on an older version would sell both a wheelchair space and the seats it replaces. Ask an admin to finish updating all tills.',
    takeOver: 'Take over',
    youRead: 'You can see changes as they are saved. If you take over, the other window becomes read-only.',
    published: (version: number) => `Version ${version} has been published.`,
    forNewEvents: 'New performances can now use it.',
    behind: (n: number) =>
      `${counted(n, 'performance')} ${isOne(n) ? 'keeps its' : 'keep their'} current plan until you move ${isOne(n) ? 'it' : 'them'}.`,
  },
}
