import type { AuthorityView } from '../../../contract/rest.gen.ts'
import { saveTextFile } from '../../../lib/saveFile.ts'

const DEVICES = [
  [
    'Android',
    'Settings → Security → Encryption & credentials → Install a certificate → CA certificate, and choose the file.',
  ],
  [
    'iPhone and iPad',
    'Open the file, then Settings → Profile downloaded → Install. After that, Settings → General → About → Certificate Trust Settings, and turn it on there.',
  ],
  [
    'Windows',
    'Open the file → Install certificate → Local machine → Place all certificates in the following store → Trusted Root Certification Authorities.',
  ],
  ['macOS', 'Open the file, find it in Keychain Access under System, and set it to Always Trust.'],
  [
    'Linux, and Firefox anywhere',
    'In the settings of the browser search for certificates, choose Authorities → Import, and let it identify websites.',
  ],
] as const

/** How a device gets to let this page hear. */
export const CertificateTrustHelp = ({ authority }: { readonly authority: AuthorityView | null }) => (
  <section className="settings-block" aria-labelledby="trust-title">
    <h2 id="trust-title">The microphone</h2>
    <p>
      Browsers let a page hear only when it came from their own machine, or by HTTPS with a certificate that
      the device trusts.
      {authority === null && globalThis.isSecureContext && ' This one may: you are asked once.'}
    </p>
    {authority !== null && (
      <ol className="voice-steps">
        <li>
          <p>Get the authority that signs the certificates of this server.</p>
          <button
            type="button"
            className="btn"
            onClick={() => saveTextFile('jarvis-ca.crt', authority.pem, 'application/x-x509-ca-cert')}
          >
            Download jarvis-ca.crt
          </button>
        </li>
        <li>
          <p>Compare its SHA-256 fingerprint with the one that the log of the server names when it starts.</p>
          <code className="mono">{authority.fingerprint}</code>
        </li>
        <li>
          <p>Install it on this device.</p>
          {DEVICES.map(([device, steps]) => (
            <details key={device}>
              <summary>{device}</summary>
              <p>{steps}</p>
            </details>
          ))}
        </li>
        <li>
          <p>Close the browser and open this page again: it comes without a warning.</p>
        </li>
      </ol>
    )}
  </section>
)
