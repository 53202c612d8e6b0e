export { demoAdmin } from './content'
export { type DemoOutcome, loadDemo } from './load'
