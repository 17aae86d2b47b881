// Writes the CycloneDX SBOM and the third-party licence notices.
//   node sbom.mjs program FOLDER NUGET_CACHE   writes both into the published program's folder
//   node sbom.mjs image SBOM SUITE             prints that SBOM plus the Debian packages listed on standard input
import { createHash } from 'node:crypto'
import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'

const repo = join(import.meta.dirname, '..')
const readText = (...path) => readFileSync(join(...path), 'utf8').replace(/^\uFEFF/, '').replaceAll('\r\n', '\n').trim()
const readJson = (...path) => JSON.parse(readText(...path))
const noticeFile = /^((un)?licen[cs]e|copying|notice|third.?party.?notices)([.-].*)?$/i
const licenseFile = /^((un)?licen[cs]e|copying)/i

/** Licence texts for packages that name their licence but do not include it. */
const standardTexts = {
  MIT: readText(repo, 'LICENSE').replace(/^[^]*?(?=Permission is hereby)/, ''),
  'Apache-2.0': readText('/usr/share/common-licenses/Apache-2.0'),
  'BSD-2-Clause': readText(repo, 'packaging/licenses/BSD-2-Clause.txt'),
}

/** Packages whose metadata names a licence file instead of an SPDX identifier. */
const licenseIds = {
  'Microsoft.ML.OnnxRuntime': 'MIT',
  'Microsoft.ML.OnnxRuntime.Managed': 'MIT',
  MQTTnet: 'MIT',
  'Otp.NET': 'MIT',
}

function readNotices(folder, name, license) {
  // noVNC keeps the MPL text in docs, and bundles pako.
  const files = ['', 'notices', 'docs', 'vendor/pako']
    .filter((subfolder) => existsSync(join(folder, subfolder)))
    .flatMap((subfolder) =>
      readdirSync(join(folder, subfolder), { withFileTypes: true })
        .filter((entry) => entry.isFile() && noticeFile.test(entry.name))
        .map((entry) => join(subfolder, entry.name)),
    )
    .sort()
  const texts = files.map((file) => readText(folder, file))
  if (!license || !(files.some((file) => licenseFile.test(file)) || standardTexts[license])) {
    throw new Error(`Cannot find the license of ${name} (${license ?? 'none named'}). Add it to packaging/sbom.mjs.`)
  }
  return files.some((file) => licenseFile.test(file)) ? texts : [standardTexts[license], ...texts]
}

function sha512(base64) {
  return base64 ? [{ alg: 'SHA-512', content: Buffer.from(base64, 'base64').toString('hex') }] : undefined
}

/** The NuGet packages and runtime packs in the published program. */
function nugetComponents(folder, cache) {
  const locked = readJson(repo, 'src/Server/packages.lock.json').dependencies['net10.0']
  return Object.entries(readJson(folder, 'Jarvis.Server.deps.json').libraries)
    .filter(([, library]) => library.type === 'package' || library.type === 'runtimepack')
    .map(([key, library]) => {
      const [name, version] = key.replace(/^runtimepack\./, '').split('/')
      // A publish for one runtime cannot restore in locked mode, so the lock file is enforced here.
      if (library.type === 'package' && library.sha512 !== `sha512-${locked[name]?.contentHash}`) {
        throw new Error(`${key} differs from src/Server/packages.lock.json. Run 'dotnet restore'.`)
      }
      const source = join(cache, name.toLowerCase(), version)
      const nuspec = readText(source, `${name.toLowerCase()}.nuspec`)
      const element = (pattern) => new RegExp(`<${pattern}>([^<]*)<`).exec(nuspec)?.[1].replaceAll('&amp;', '&')
      const license = element('license type="expression"') ?? licenseIds[name]
      return {
        type: library.type === 'runtimepack' ? 'framework' : 'library',
        name,
        version,
        purl: `pkg:nuget/${name}@${version}`,
        author: element('authors'),
        copyright: element('copyright'),
        license,
        notices: readNotices(source, key, license),
      }
    })
}

/** The production dependencies of an npm project. */
function npmComponents(project, type) {
  return Object.entries(readJson(repo, project, 'package-lock.json').packages)
    .filter(([path, entry]) => path.startsWith('node_modules/') && !entry.dev && !entry.devOptional && !entry.link)
    .map(([path, entry]) => {
      const manifest = readJson(repo, project, path, 'package.json')
      return {
        type,
        name: manifest.name,
        version: entry.version,
        purl: `pkg:npm/${manifest.name.replace('@', '%40')}@${entry.version}`,
        hashes: sha512(/^sha512-(.*)/.exec(entry.integrity ?? '')?.[1]),
        author: manifest.author?.name ?? manifest.author,
        license: manifest.license,
        notices: readNotices(join(repo, project, path), manifest.name, manifest.license),
      }
    })
}

/** Each model names its publisher's files, and contains the files that the build made from them. */
function modelComponents(folder) {
  const sha256 = (content) => [{ alg: 'SHA-256', content }]
  const hashInstalled = (file) => createHash('sha256').update(readFileSync(join(folder, 'models', file.installed))).digest('hex')
  return readJson(repo, 'models/models.json').map(({ url, files, ...model }) => ({
    type: 'machine-learning-model',
    ...model,
    externalReferences: files.map((file) => ({ type: 'distribution', url: `${url}/${file.name}`, hashes: sha256(file.sha256) })),
    components: files.map((file) => ({
      type: 'file',
      name: `models/${file.installed}`,
      description: file.quantize ? `${file.name} with 8-bit weights` : file.name,
      hashes: sha256(hashInstalled(file)),
    })),
    notices: [standardTexts[model.license]],
  }))
}

function formatSbom(application, components) {
  const timestamp = new Date(Number(process.env.SOURCE_DATE_EPOCH) * 1000 || Date.now()).toISOString()
  const metadata = { timestamp, component: application }
  return `${JSON.stringify({ bomFormat: 'CycloneDX', specVersion: '1.5', version: 1, metadata, components }, null, 2)}\n`
}

/** Each distinct text appears once, below the components that it applies to. */
function formatNotices(components) {
  const users = new Map()
  for (const { name, version, license, author, copyright, notices } of components) {
    const credit = copyright ?? (author && `By ${author}`)
    // The notices are the same for every architecture.
    const line = `${name.replace(/\.linux-\w+$/, '')} ${version} (${license})${credit ? `\n    ${credit}` : ''}`
    for (const text of notices) {
      users.set(text, [...(users.get(text) ?? []), line])
    }
  }
  const sections = [...users].map(([text, lines]) => `${'='.repeat(80)}\n${lines.join('\n')}\n${'-'.repeat(80)}\n${text}\n`)
  const introduction =
    'Jarvis includes the following third-party software, fonts and model weights.\n' +
    'The weights of all-MiniLM-L6-v2 are modified: they are rounded to 8 bits.\n' +
    'It also includes SQLite, which is in the public domain.\n' +
    'The app logos from Simple Icons are trademarks of their owners. They identify those apps and imply no endorsement.\n'
  return [introduction, ...sections].join('\n')
}

function describeProgram(folder, cache) {
  const all = [
    ...nugetComponents(folder, cache),
    ...npmComponents('web', 'library'),
    ...modelComponents(folder),
  ]
  const components = [...new Map(all.map((component) => [component.purl, component])).values()]
  const version = /<Version>([^<]+)</.exec(readText(repo, 'Directory.Build.props'))[1]
  const application = { type: 'application', name: 'jarvis', version, licenses: [{ expression: 'MIT' }] }
  const entries = components.map(({ license, notices, ...fields }) => ({
    'bom-ref': fields.purl,
    ...fields,
    licenses: [{ expression: license }],
  }))
  writeFileSync(join(folder, 'sbom.cdx.json'), formatSbom(application, entries))
  writeFileSync(join(folder, 'THIRD-PARTY-NOTICES.txt'), formatNotices(components))
}

function describeImage(programSbom, suite) {
  const { metadata, components } = readJson(programSbom)
  const debian = readFileSync(0, 'utf8')
    .trim()
    .split('\n')
    .map((line) => line.split(' '))
    .filter(([name]) => name !== 'jarvis')
    .map(([name, version, arch]) => {
      const purl = `pkg:deb/debian/${encodeURIComponent(name)}@${encodeURIComponent(version)}?arch=${arch}&distro=${suite}`
      return { 'bom-ref': purl, type: 'library', name, version, purl }
    })
  process.stdout.write(formatSbom({ ...metadata.component, type: 'container' }, [...components, ...debian]))
}

const [mode, ...parameters] = process.argv.slice(2)
const describe = { program: describeProgram, image: describeImage }[mode]
if (!describe || parameters.length !== 2) {
  console.error('Usage: node sbom.mjs program FOLDER NUGET_CACHE | image SBOM SUITE')
  process.exit(2)
}
describe(...parameters)
