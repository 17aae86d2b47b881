import { startAuthentication, startRegistration } from '@simplewebauthn/browser'
import type { PasskeyChallenge, PasskeyResponse } from '../../../contract/rest.gen.ts'

const IP_ADDRESS = /^(\d+\.\d+\.\d+\.\d+|\[.*\])$/
const LOOPBACK_ADDRESSES = ['127.0.0.1', '[::1]']

/** Explains why passkeys do not work at this address or in this browser. Null if they do. */
export function getPasskeyProblem(url = new URL(window.location.href)): string | null {
  if (IP_ADDRESS.test(url.hostname)) {
    const address = LOOPBACK_ADDRESSES.includes(url.hostname)
      ? url.origin.replace(url.hostname, 'localhost')
      : 'its DNS name, with a certificate that your browser trusts'
    return `Passkeys need a host name, not an IP address. To use one, open Jarvis at ${address}.`
  }
  if (!window.isSecureContext) {
    return 'Passkeys need HTTPS, except on localhost.'
  }
  return 'PublicKeyCredential' in window ? null : 'This browser does not support passkeys.'
}

async function respond(challenge: PasskeyChallenge, credential: Promise<unknown>): Promise<PasskeyResponse> {
  try {
    return { challengeId: challenge.challengeId, credential: JSON.stringify(await credential) }
  } catch (cause) {
    // Browsers deliberately give these causes the same error.
    if (cause instanceof Error && cause.name === 'NotAllowedError') {
      throw new Error(
        'The passkey prompt was canceled or timed out, or the browser does not trust the server’s certificate.',
        { cause },
      )
    }
    throw cause
  }
}

export const createPasskey = (challenge: PasskeyChallenge): Promise<PasskeyResponse> =>
  respond(challenge, startRegistration({ optionsJSON: JSON.parse(challenge.optionsJson) }))

export const signWithPasskey = (challenge: PasskeyChallenge): Promise<PasskeyResponse> =>
  respond(challenge, startAuthentication({ optionsJSON: JSON.parse(challenge.optionsJson) }))
