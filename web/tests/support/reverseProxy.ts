import { type ChildProcess, execFileSync, spawn } from 'node:child_process'
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { get } from 'node:https'
import { homedir, tmpdir } from 'node:os'
import { delimiter, join } from 'node:path'
import { expect } from '@playwright/test'
import { freePort, killOnExit, root, stopProcess } from './stack.ts'

/** The public name in the examples. */
export const PROXY_HOST = 'jarvis.example.org'

export type ProxyKind = 'nginx' | 'caddy' | 'traefik'

/** Returns the only code block in that language of docs/guide/network.md. */
export function readNetworkExample(language: string): string {
  const page = readFileSync(join(root, 'docs/guide/network.md'), 'utf8')
  const blocks = [...page.matchAll(new RegExp(`^\`\`\`${language}\\n([^]*?)^\`\`\``, 'gm'))]
  expect(blocks, `${language} examples in docs/guide/network.md`).toHaveLength(1)
  return blocks[0]?.[1] ?? ''
}

/** Replaces text that the example must contain. */
export function replaceRequired(example: string, text: string, replacement: string): string {
  expect(example).toContain(text)
  return example.replaceAll(text, replacement)
}

/** Finds the program in the cache that `./test.sh --full` fills, or on the PATH. */
export function findProxy(kind: ProxyKind): string | undefined {
  const cache = process.env.XDG_CACHE_HOME || join(homedir(), '.cache')
  return [join(cache, 'jarvis-test-tools', kind, 'bin'), ...(process.env.PATH ?? '').split(delimiter)]
    .map((folder) => join(folder, kind))
    .find(existsSync)
}

interface Setup {
  /** The language of the example's code block. */
  readonly language: string
  readonly fileName: string
  /** Adds what the proxy's main configuration would provide, and limits the proxy to loopback and its folder. */
  complete(example: string, folder: string, port: number): string
  args(file: string, port: number): string[]
}

const SETUPS: Readonly<Record<ProxyKind, Setup>> = {
  nginx: {
    language: 'nginx',
    fileName: 'nginx.conf',
    complete: (example, folder, port) => `
      daemon off;
      master_process off;
      pid ${folder}/nginx.pid;
      events {}
      http {
        access_log off;
        ${['client_body', 'proxy', 'fastcgi', 'uwsgi', 'scgi'].map((name) => `${name}_temp_path ${folder}/${name};`).join('\n')}
        ${replaceRequired(example, 'listen 443 ', `listen 127.0.0.1:${port} `)}
      }`,
    args: (file) => ['-e', 'stderr', '-c', file],
  },
  caddy: {
    language: 'text',
    fileName: 'Caddyfile',
    complete: (example, _, port) => `{
        admin off
        default_bind 127.0.0.1
        https_port ${port}
        auto_https disable_redirects
        local_certs
        skip_install_trust
      }
      ${example}`,
    args: (file) => ['run', '--config', file],
  },
  traefik: {
    language: 'yaml',
    fileName: 'jarvis.yaml',
    complete: (example) => example,
    args: (file, port) => [
      `--entryPoints.websecure.address=127.0.0.1:${port}`,
      `--providers.file.filename=${file}`,
      '--global.checkNewVersion=false',
      '--global.sendAnonymousUsage=false',
    ],
  },
}

/** A real reverse proxy on loopback, configured with its example from docs/guide/network.md. */
export class ReverseProxy {
  readonly port: number
  private readonly child: ChildProcess
  private readonly folder: string

  private constructor(child: ChildProcess, folder: string, port: number) {
    this.child = child
    this.folder = folder
    this.port = port
  }

  /** `edit` changes the example, for a test of a mistake. The proxy is ready once it serves `path`. */
  static async start(
    kind: ProxyKind,
    serverUrl: string,
    { edit = (example: string) => example, path = '/' } = {},
  ): Promise<ReverseProxy> {
    const setup = SETUPS[kind]
    const folder = mkdtempSync(join(tmpdir(), 'jarvis-proxy-'))
    const port = await freePort()
    createCertificate(folder)
    const example = replaceRequired(
      edit(readNetworkExample(setup.language)),
      '127.0.0.1:5080',
      new URL(serverUrl).host,
    )
    const file = join(folder, setup.fileName)
    writeFileSync(file, setup.complete(example.replaceAll('/etc/ssl', folder), folder, port))

    const child = killOnExit(
      spawn(findProxy(kind) ?? kind, setup.args(file, port), { cwd: folder, env: { HOME: folder } }),
    )
    let output = ''
    for (const stream of [child.stdout, child.stderr]) {
      stream?.on('data', (text) => {
        output += text
      })
    }
    const getState = async () => ((await getStatus(port, path)) === 200 ? 'ready' : output)
    await expect.poll(getState, { intervals: [100] }).toBe('ready')
    return new ReverseProxy(child, folder, port)
  }

  async stop(): Promise<void> {
    await stopProcess(this.child, 'SIGKILL')
    rmSync(this.folder, { recursive: true, force: true })
  }
}

function createCertificate(folder: string): void {
  const key = ['-newkey', 'ec', '-pkeyopt', 'ec_paramgen_curve:P-256', '-nodes', '-keyout', 'jarvis.key']
  const names = ['-subj', `/CN=${PROXY_HOST}`, '-addext', `subjectAltName=DNS:${PROXY_HOST}`]
  execFileSync('openssl', ['req', '-x509', ...key, ...names, '-out', 'jarvis.pem'], {
    cwd: folder,
    stdio: 'pipe',
  })
}

const getStatus = (port: number, path: string): Promise<number | undefined> =>
  new Promise((resolve) => {
    const target = { host: '127.0.0.1', port, path, servername: PROXY_HOST, headers: { host: PROXY_HOST } }
    get({ ...target, rejectUnauthorized: false, agent: false }, (response) =>
      resolve(response.resume().statusCode),
    ).on('error', () => resolve(undefined))
  })
