import { X509Certificate } from 'node:crypto'
import { request } from 'node:https'
import { setTimeout as sleep } from 'node:timers/promises'
import { connect } from 'node:tls'
import { gunzipSync } from 'node:zlib'

const REQUEST_TIMEOUT_MS = 120_000
const TASK_TIMEOUT_MS = 900_000

export type Method = 'GET' | 'POST' | 'PUT' | 'DELETE'
export type Form = Readonly<Record<string, string | number>>
export type GuestType = 'qemu' | 'lxc'

export interface ProxmoxConnection {
  readonly url: string
  readonly token: string
  /** The only certificate that is trusted, as PEM. */
  readonly certificate: string
}

export interface ProxmoxAnswer<T> {
  readonly status: number
  /** Proxmox reports an error in the status line. */
  readonly reason: string
  readonly data: T
  readonly errors?: Readonly<Record<string, string>>
}

export interface ResourceRow {
  readonly id: string
  readonly type: string
  readonly node: string
  readonly status: string
  readonly vmid?: number
  readonly name?: string
  readonly storage?: string
  readonly template?: number
  readonly cpu?: number
  readonly maxcpu?: number
  readonly maxmem?: number
  readonly maxdisk?: number
}

export interface Volume {
  readonly volid: string
  readonly content: string
  readonly size: number
  readonly vmid?: number
}

export interface StorageRow {
  readonly storage: string
  readonly type: string
  readonly content: string
  readonly active?: number
  readonly shared?: number
  readonly total?: number
}

export interface BackupJob {
  readonly id: string
  readonly storage: string
  readonly schedule: string
  readonly vmid?: string
  readonly comment?: string
  readonly enabled?: number
  readonly mode?: string
  readonly 'prune-backups'?: Readonly<Record<string, string>>
}

export interface TaskStatus {
  readonly upid: string
  readonly type: string
  readonly status: string
  readonly exitstatus?: string
}

/** Returns the certificate that the node presents, without sending anything to it. */
export function readCertificate(url: string): Promise<X509Certificate> {
  const { hostname, port } = new URL(url)
  return new Promise((resolve, reject) => {
    const host = hostname.replace(/^\[|\]$/g, '')
    const socket = connect({ host, port: Number(port || 443), rejectUnauthorized: false }, () => {
      resolve(new X509Certificate(socket.getPeerCertificate().raw))
      socket.end()
    })
    socket.setTimeout(REQUEST_TIMEOUT_MS, () => socket.destroy(new Error('timeout')))
    socket.on('error', (error) => reject(new Error(`Cannot connect to ${url}: ${error.message}`)))
  })
}

/** Proxmox compresses the journal even if the client does not ask for that. */
function parseBody<T>(body: Buffer, encoding: string | undefined): Pick<ProxmoxAnswer<T>, 'data' | 'errors'> {
  const text = (encoding === 'gzip' ? gunzipSync(body) : body).toString()
  return text.startsWith('{') ? JSON.parse(text) : { data: null as T }
}

/** Calls Proxmox directly, without any of Jarvis's code. */
export class ProxmoxApi {
  private readonly connection: ProxmoxConnection

  constructor(connection: ProxmoxConnection) {
    this.connection = connection
  }

  /** Returns the answer, whatever its status. */
  send<T>(method: Method, path: string, form: Form = {}): Promise<ProxmoxAnswer<T>> {
    const { url, token, certificate } = this.connection
    const encoded = new URLSearchParams(
      Object.entries(form).map(([name, value]) => [name, `${value}`]),
    ).toString()
    const hasBody = method === 'POST' || method === 'PUT'
    const query = hasBody || encoded === '' ? '' : `?${encoded}`
    const options = {
      method,
      agent: false,
      ca: certificate,
      allowPartialTrustChain: true,
      checkServerIdentity: () => undefined,
      timeout: REQUEST_TIMEOUT_MS,
      headers: {
        authorization: `PVEAPIToken=${token}`,
        ...(hasBody && {
          'content-type': 'application/x-www-form-urlencoded',
          'content-length': encoded.length,
        }),
      },
    }
    return new Promise((resolve, reject) => {
      const outgoing = request(`${url}/api2/json${path}${query}`, options, (response) => {
        response
          .toArray()
          .then((parts) => ({
            ...parseBody<T>(Buffer.concat(parts), response.headers['content-encoding']),
            status: response.statusCode ?? 0,
            reason: response.statusMessage ?? '',
          }))
          .then(resolve, reject)
      })
      outgoing.on('error', reject)
      outgoing.on('timeout', () => outgoing.destroy(new Error(`${method} ${path} timed out`)))
      outgoing.end(hasBody ? encoded : undefined)
    })
  }

  async call<T>(method: Method, path: string, form: Form = {}): Promise<T> {
    const { status, reason, data, errors } = await this.send<T>(method, path, form)
    if (status !== 200) {
      throw new Error(
        `Proxmox answered ${method} ${path} with ${status} ${reason} ${JSON.stringify(errors ?? '')}`,
      )
    }
    return data
  }

  get<T>(path: string, query: Form = {}): Promise<T> {
    return this.call('GET', path, query)
  }

  getTask(upid: string): Promise<TaskStatus> {
    return this.get(`/nodes/${upid.split(':')[1]}/tasks/${encodeURIComponent(upid)}/status`)
  }

  /** Returns the exit status. */
  async waitForTask(upid: string): Promise<string> {
    const deadline = Date.now() + TASK_TIMEOUT_MS
    while (Date.now() < deadline) {
      const task = await this.getTask(upid)
      if (task.status === 'stopped') {
        return task.exitstatus ?? ''
      }
      await sleep(500)
    }
    throw new Error(`The task ${upid} did not finish`)
  }

  /** Sends a request and, if that starts a task, waits for the task to succeed. */
  async run(method: Method, path: string, form: Form = {}): Promise<void> {
    const upid = await this.call<string | null>(method, path, form)
    const exitStatus = upid ? await this.waitForTask(upid) : 'OK'
    if (!/^(OK|WARNINGS)/.test(exitStatus)) {
      throw new Error(`${method} ${path} failed: ${exitStatus}`)
    }
  }

  listGuests(): Promise<ResourceRow[]> {
    return this.get('/cluster/resources', { type: 'vm' })
  }

  /** The node's active storages for a content type. */
  async listStorages(node: string, content: string): Promise<StorageRow[]> {
    const storages = await this.get<StorageRow[]>(`/nodes/${node}/storage`, { content, enabled: 1 })
    return storages.filter((row) => row.active).sort((a, b) => a.storage.localeCompare(b.storage))
  }

  listVolumes(node: string, storage: string, query: Form = {}): Promise<Volume[]> {
    return this.get(`/nodes/${node}/storage/${storage}/content`, query)
  }
}
