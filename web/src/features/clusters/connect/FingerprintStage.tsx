import { Checkbox } from '../../../components/forms/Checkbox.tsx'
import { Form } from '../../../components/forms/Form.tsx'
import { DescriptionList } from '../../../components/layout/DescriptionList.tsx'
import { StatusIcon } from '../../../components/status/StatusIcon.tsx'
import { formatDate } from '../../../lib/format.ts'
import { isCertificateTrusted, type StageProps } from './connectionDraft.ts'

/** Splits the fingerprint into two lines of 16 bytes, as the Proxmox VE web UI does. */
const splitFingerprint = (fingerprint: string) => {
  const bytes = fingerprint.split(':')
  return [bytes.slice(0, 16).join(':'), bytes.slice(16).join(':')].filter(Boolean)
}

export function FingerprintStage({ draft, change, onNext, onBack }: StageProps) {
  const { probe } = draft
  if (!probe) {
    return null
  }
  return (
    <Form
      wide
      submitLabel="Trust certificate"
      canSubmit={isCertificateTrusted(draft)}
      onSubmit={onNext}
      onBack={onBack}
    >
      <figure className="fingerprint">
        <figcaption>SHA-256 fingerprint of {probe.address}</figcaption>
        <p data-testid="fingerprint">
          {splitFingerprint(probe.fingerprint).map((line) => (
            <span key={line}>
              {line.slice(0, 24)}
              <wbr />
              {line.slice(24)}
            </span>
          ))}
        </p>
      </figure>
      <DescriptionList
        rows={[
          ['Issued to', probe.subject],
          ['Issued by', probe.issuer],
          ['Names', probe.names.join(', ') || 'None'],
          ['Valid', `${formatDate(probe.notBefore)} to ${formatDate(probe.notAfter)}`],
        ]}
      />
      {probe.publiclyTrusted ? (
        <p className="entry-hint">
          <StatusIcon shape="disc" tone="good" /> This certificate is signed by a trusted authority. No
          comparison is needed.
        </p>
      ) : (
        <>
          <p>
            This certificate is not signed by a trusted authority, which is normal for Proxmox VE. Compare the
            fingerprint with the output of <code>pvenode cert info</code> on the node, or with the Proxmox web
            UI under <b>Node › System › Certificates</b>.
          </p>
          <Checkbox
            label="I verified that the fingerprint matches"
            checked={draft.compared}
            onChange={(compared) => change({ compared })}
          />
        </>
      )}
    </Form>
  )
}
