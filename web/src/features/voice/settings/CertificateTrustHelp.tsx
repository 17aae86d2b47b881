import { Details } from '../../../components/layout/Details.tsx'
import { Panel } from '../../../components/layout/Panel.tsx'
import type { AuthorityView } from '../../../contract/rest.gen.ts'
import { saveTextFile } from '../../../lib/browser/saveFile.ts'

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
    'In the browser’s certificate settings, choose Authorities → Import and trust it to identify websites.',
  ],
] as const

/** Renders nothing if the browser already allows the microphone and there is no certificate to install. */
export const CertificateTrustHelp = ({ authority }: { readonly authority: AuthorityView | null }) =>
  (authority !== null || !globalThis.isSecureContext) && (
    <Panel title="Microphone access">
      <div className="stack">
        <p>Browsers allow the microphone only on localhost, or over HTTPS with a trusted certificate.</p>
        {authority !== null && (
          <Details title="Trust this server’s certificate">
            <ol className="voice-steps">
              <li>
                <p>Download this server’s CA certificate.</p>
                <button
                  type="button"
                  className="btn"
                  onClick={() => saveTextFile('jarvis-ca.crt', authority.pem, 'application/x-x509-ca-cert')}
                >
                  Download jarvis-ca.crt
                </button>
              </li>
              <li>
                <p>Compare its SHA-256 fingerprint with the one in the server’s startup log.</p>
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
                <p>Restart the browser. This page should load without a warning.</p>
              </li>
            </ol>
          </Details>
        )}
      </div>
    </Panel>
  )
