import { setTimeout as sleep } from 'node:timers/promises'
import type { ToolCallResponse, ToolView } from '../../../src/contract/rest.gen.ts'

const REQUEST_TIMEOUT_MS = 120_000
const EXPECTED_STATES = { readBack: 'verified', noReadBack: 'unverifiable', changesNothing: undefined }

export interface JarvisConnection {
  readonly url: string
  readonly password: string
  /** The key under which the suite added the cluster. */
  readonly cluster: string
}

type Arguments = Readonly<Record<string, unknown>>

/** Calls Jarvis over REST as the user "admin". */
export class JarvisApi {
  private readonly connection: JarvisConnection
  private accessToken: string | null = null
  private tools: readonly ToolView[] | null = null

  constructor(connection: JarvisConnection) {
    this.connection = connection
  }

  async request<T>(method: string, path: string, body?: unknown): Promise<T> {
    this.accessToken ??= await this.signIn()
    let response = await this.send(method, path, body)
    if (response.status === 401) {
      this.accessToken = await this.signIn()
      response = await this.send(method, path, body)
    }
    const text = await response.text()
    if (!response.ok) {
      throw new Error(`Jarvis answered ${method} ${path} with ${response.status} ${text}`)
    }
    return (text === '' ? null : JSON.parse(text)) as T
  }

  /** Returns the plan of a call without running it. */
  async plan(tool: string, args: Arguments): Promise<NonNullable<ToolCallResponse['plan']>> {
    const { plan } = await this.execute(tool, args, { dryRun: true })
    if (!plan) {
      throw new Error(`${tool} returned no plan`)
    }
    return plan
  }

  /** Runs and approves a tool call, and returns its result. Throws unless the call completes. */
  async run<T = unknown>(tool: string, args: Arguments = {}): Promise<T> {
    return this.waitForResult(tool, await this.execute(tool, args, { confirmed: true }))
  }

  /** Runs an ORANGE call. */
  async runWithPassphrase<T>(tool: string, args: Arguments, passphrase: string): Promise<T> {
    const { approval } = await this.execute(tool, args, {})
    const decision = { decision: 'approve', keyword: passphrase }
    return this.waitForResult(
      tool,
      await this.request('POST', `/api/approvals/${approval?.id}/decide`, decision),
    )
  }

  private execute(tool: string, args: Arguments, flags: Arguments): Promise<ToolCallResponse> {
    const body = { tool, args: { ...args, cluster: this.connection.cluster }, ...flags }
    return this.request('POST', '/api/tools/execute', body)
  }

  private async waitForResult<T>(tool: string, first: ToolCallResponse): Promise<T> {
    let call = first
    while (call.outcome === 'running') {
      await sleep(500)
      call = await this.request('GET', `/api/tools/runs/${call.auditId}`)
    }
    if (call.outcome !== 'completed') {
      throw new Error(`${tool} ended as ${call.outcome}: ${call.why}`)
    }
    await this.assertVerifiedAsDeclared(tool, call)
    if (call.handle) {
      throw new Error(`The result of ${tool} is too large to compare. Use a smaller cluster.`)
    }
    return call.result as T
  }

  private async assertVerifiedAsDeclared(tool: string, { verification }: ToolCallResponse): Promise<void> {
    this.tools ??= await this.request<readonly ToolView[]>('GET', '/api/tools')
    const kind = this.tools.find(({ name }) => name === tool)?.readBack?.kind
    const expected = kind && EXPECTED_STATES[kind]
    // The rollback of a stopped guest to its current snapshot changes only its disks.
    const isInvisible = tool === 'rollback_snapshot' && verification?.state === 'unverifiable'
    if (verification?.state !== expected && !isInvisible) {
      throw new Error(`${tool} must be ${expected}, but has ${JSON.stringify(verification)}`)
    }
  }

  private async signIn(): Promise<string> {
    this.accessToken = null
    const response = await this.send('POST', '/api/auth/login', {
      user: 'admin',
      password: this.connection.password,
    })
    const text = await response.text()
    const accessToken = response.ok && (JSON.parse(text) as { accessToken?: string }).accessToken
    if (!accessToken) {
      throw new Error(`Cannot sign in to Jarvis as admin with only a password: ${response.status}`)
    }
    return accessToken
  }

  private send(method: string, path: string, body: unknown): Promise<Response> {
    return fetch(this.connection.url + path, {
      method,
      headers: {
        'content-type': body instanceof Blob ? 'application/octet-stream' : 'application/json',
        prefer: 'respond-async',
        ...(this.accessToken && { authorization: `Bearer ${this.accessToken}` }),
      },
      body: body instanceof Blob ? body : (JSON.stringify(body) ?? null),
      signal: AbortSignal.timeout(REQUEST_TIMEOUT_MS),
    })
  }
}
