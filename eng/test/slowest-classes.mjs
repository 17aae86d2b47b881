// Usage: node slowest-classes.mjs FOLDER...
// Prints the .NET test classes that took longest, from the .trx files in the folders.
import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'

const MAX_CLASSES = 10

/** The attributes of every element with this name. */
function* readElements(xml, name) {
  for (const [, attributes] of xml.matchAll(new RegExp(`<${name}((?:\\s+\\w+="[^"]*")+)`, 'g'))) {
    yield Object.fromEntries([...attributes.matchAll(/(\w+)="([^"]*)"/g)].map(([, key, value]) => [key, value]))
  }
}

const toSeconds = (duration) => duration.split(':').reduce((total, part) => total * 60 + Number(part), 0)

const files = process.argv.slice(2).flatMap((folder) => readdirSync(folder).map((name) => join(folder, name)))
const classes = new Map()
for (const file of files.filter((name) => name.endsWith('.trx'))) {
  const xml = readFileSync(file, 'utf8')
  // Each UnitTest element contains one TestMethod element.
  const methods = [...readElements(xml, 'TestMethod')]
  const classByTestId = new Map([...readElements(xml, 'UnitTest')].map((test, i) => [test.id, methods[i].className]))
  for (const result of readElements(xml, 'UnitTestResult')) {
    const name = classByTestId.get(result.testId)
    const total = classes.get(name) ?? { seconds: 0, tests: 0 }
    classes.set(name, { seconds: total.seconds + toSeconds(result.duration ?? '0'), tests: total.tests + 1 })
  }
}

const slowest = [...classes].sort(([, a], [, b]) => b.seconds - a.seconds).slice(0, MAX_CLASSES)
if (slowest.length > 0) {
  console.log('\nSlowest .NET test classes (they run in parallel):')
  console.log('Seconds  Tests  Class')
}
for (const [name, { seconds, tests }] of slowest) {
  console.log(`${seconds.toFixed(0).padStart(7)}${String(tests).padStart(7)}  ${name}`)
}
