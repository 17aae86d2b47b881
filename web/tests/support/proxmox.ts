import { readFileSync } from 'node:fs'
import { request } from 'node:https'
import type { Simulator } from './stack.ts'

export interface Resource {
  readonly type: 'node' | 'qemu' | 'lxc' | 'storage'
  readonly node: string
  readonly vmid?: number
  readonly storage?: string
  readonly name?: string
  readonly status: string
  readonly template?: number
  readonly hastate?: string
  readonly maxcpu?: number
  readonly maxmem?: number
}

/** Calls the simulator directly, without the Jarvis client. */
export function proxmoxRequest<T>(
  simulator: Simulator,
  method: 'GET' | 'POST' | 'PUT' | 'DELETE',
  path: string,
  form: Record<string, string> = {},
): Promise<T> {
  const { endpoints, token, caFile } = simulator.ready
  const body = new URLSearchParams(form).toString()
  return new Promise((resolve, reject) => {
    const outgoing = request(
      `${endpoints[0]}/api2/json${path}`,
      {
        method,
        ca: readFileSync(caFile),
        timeout: 60_000,
        headers: {
          authorization: `PVEAPIToken=${token}`,
          ...(method !== 'GET' && {
            'content-type': 'application/x-www-form-urlencoded',
            'content-length': Buffer.byteLength(body),
          }),
        },
      },
      (response) => {
        let text = ''
        response.setEncoding('utf8')
        response.on('data', (part: string) => {
          text += part
        })
        response.on('end', () => {
          if (response.statusCode === 200) {
            resolve((JSON.parse(text) as { data: T }).data)
          } else {
            reject(new Error(`${method} ${path}: ${response.statusCode} ${response.statusMessage} ${text}`))
          }
        })
      },
    )
    outgoing.on('error', reject)
    outgoing.on('timeout', () => outgoing.destroy(new Error(`${method} ${path} took too long`)))
    outgoing.end(method === 'GET' ? undefined : body)
  })
}

export const getClusterResources = (simulator: Simulator): Promise<readonly Resource[]> =>
  proxmoxRequest(simulator, 'GET', '/cluster/resources')

/** Creates a privilege-separated token without any privileges. */
export async function createUnprivilegedToken(simulator: Simulator): Promise<string> {
  const created = await proxmoxRequest<{ value: string }>(
    simulator,
    'POST',
    '/access/users/root@pam/token/powerless',
    {
      privsep: '1',
    },
  )
  return `root@pam!powerless=${created.value}`
}

/** Applies a `pveum acl modify` command through the API. */
export async function applyAclCommand(simulator: Simulator, line: string): Promise<void> {
  const match = /^pveum acl modify (\S+) --roles (\S+)(?: --users (\S+))? --tokens '([^']+)'$/.exec(
    line.trim(),
  )
  if (!match) {
    throw new Error(`Not a line of pveum acl modify: ${line}`)
  }
  const [, path = '', roles = '', users, tokens = ''] = match
  await proxmoxRequest(simulator, 'PUT', '/access/acl', { path, roles, tokens, ...(users && { users }) })
}
