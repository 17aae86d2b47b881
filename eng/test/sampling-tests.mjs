// Usage: node sampling-tests.mjs classes FOLDER...   filters the .NET class names on standard input
//        node sampling-tests.mjs specs FOLDER        prints Playwright files, relative to the folder
// Finds the tests that may do more under JARVIS_LONG: those whose file names the variable, or names something from such
// a file, through any number of files. The search is textual, so it can select a test that does not depend on it.
import { readdirSync, readFileSync } from 'node:fs'
import { basename, join } from 'node:path'

const VARIABLE = 'JARVIS_LONG'
/** CSharpier starts only top-level declarations in the first column. */
const TYPE = /^(?:[a-z]+ )*(?:class|struct|record|interface|enum) (\w+)/gm
const EXTENSION_METHOD = /(\w+)(?:<[\w, ]*>)?\(\s*this \w/g

const findAll = (text, pattern) => [...text.matchAll(pattern)].map((match) => match[1])

function readFiles(folders, extension) {
  return folders.flatMap((folder) =>
    readdirSync(folder, { recursive: true })
      .filter((path) => path.endsWith(extension))
      .map((path) => ({ path, text: readFileSync(join(folder, path), 'utf8') })),
  )
}

function describeCSharp({ text }) {
  const types = findAll(text, TYPE)
  const attributes = types.map((name) => name.replace(/Attribute$/, ''))
  return {
    types,
    declared: [...types, ...attributes, ...findAll(text, EXTENSION_METHOD)],
    used: new Set(text.replace(/^\s*\/\/.*$/gm, '').match(/\w+/g)),
  }
}

function describeTypeScript({ path, text }) {
  const imports = findAll(text, /['"](\.[^'"\n]*)['"]/g).map((target) => basename(target, '.ts'))
  return {
    path,
    declared: [basename(path, '.ts')],
    used: new Set(text.includes(VARIABLE) ? [VARIABLE] : imports),
  }
}

function findDependents(files) {
  const found = new Set()
  // Iterating a Set also visits the entries that are added meanwhile.
  const names = new Set([VARIABLE])
  for (const name of names) {
    for (const file of files.filter((candidate) => candidate.used.has(name))) {
      found.add(file)
      file.declared.forEach((declared) => names.add(declared))
    }
  }
  return [...found]
}

function selectClasses(folders) {
  const files = readFiles(folders, '.cs').map(describeCSharp)
  const known = new Set(files.flatMap((file) => file.types))
  const dependents = new Set(findDependents(files).flatMap((file) => file.types))
  const classes = readFileSync(0, 'utf8').split('\n').filter(Boolean)
  return classes.filter((fullName) => {
    const outerName = fullName.split('+')[0].split('.').at(-1)
    // A class whose source was not found runs, to be safe.
    return dependents.has(outerName) || !known.has(outerName)
  })
}

function selectSpecs(folders) {
  const dependents = findDependents(readFiles(folders, '.ts').map(describeTypeScript))
  return dependents.map((file) => file.path).filter((path) => path.endsWith('.spec.ts'))
}

const [mode, ...folders] = process.argv.slice(2)
const select = { classes: selectClasses, specs: selectSpecs }[mode]
if (!select || folders.length === 0) {
  console.error('Usage: node sampling-tests.mjs classes|specs FOLDER...')
  process.exit(2)
}
for (const line of select(folders)) {
  console.log(line)
}
