export { demoIn } from './editions'
export { loadDemo } from './load'
