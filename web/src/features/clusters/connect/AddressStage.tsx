import { useMutation } from '@tanstack/react-query'
import { Field } from '../../../components/forms/Field.tsx'
import { Form } from '../../../components/forms/Form.tsx'
import { probeCluster } from '../api.ts'
import type { StageProps } from './connectionDraft.ts'

export function AddressStage({ draft, change, onNext, onBack }: StageProps) {
  const connect = useMutation({
    mutationFn: () => probeCluster(draft.address.trim()),
    onSuccess: (probe) => {
      const sameCertificate = probe.fingerprint === draft.probe?.fingerprint
      change({ probe, compared: sameCertificate && draft.compared, test: null })
      onNext()
    },
  })
  return (
    <Form
      submitLabel="Connect"
      busyLabel="Connecting…"
      busy={connect.isPending}
      error={connect.error}
      onSubmit={() => connect.mutate()}
      onBack={onBack}
    >
      <Field
        label="Node address"
        value={draft.address}
        onChange={(event) => change({ address: event.target.value })}
        placeholder="192.168.1.10"
        hint="The host name or IP address of any node. The default port is 8006. Jarvis discovers the other nodes."
        autoCapitalize="none"
        autoComplete="off"
        spellCheck={false}
        inputMode="url"
        readOnly={connect.isPending}
        required
      />
    </Form>
  )
}
