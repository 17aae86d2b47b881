import { once } from 'node:events'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { json } from 'node:stream/consumers'

export interface WebhookMessage {
  readonly thread: string
  readonly over: boolean
  readonly title: string
  readonly text: string
  readonly target: string | null
  readonly url: string | null
}

export interface WebhookReceiver {
  readonly url: string
  readonly messages: readonly WebhookMessage[]
  stop(): void
}

/** Collects the messages of a webhook channel at `ADDRESS:PORT`. */
export async function startWebhookReceiver(listen: string): Promise<WebhookReceiver> {
  const url = new URL(`http://${listen}/jarvis`)
  const messages: WebhookMessage[] = []
  const server = createServer((request, response) =>
    json(request).then(
      (message) => {
        messages.push(message as WebhookMessage)
        response.writeHead(204).end()
      },
      () => response.writeHead(400).end(),
    ),
  )
  await once(server.listen(Number(url.port || 80), url.hostname.replace(/^\[|\]$/g, '')), 'listening')
  url.port = String((server.address() as AddressInfo).port)
  return { url: url.href, messages, stop: () => server.close().closeAllConnections() }
}
