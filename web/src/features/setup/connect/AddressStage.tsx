import { probeCluster } from '../../clusters/api.ts'
import { useOrder } from '../../../hooks/useOrder.ts'
import { Field } from '../../../components/Field.tsx'
import { Form } from '../../../components/Form.tsx'
import type { StageProps } from './connectionDraft.ts'

export function AddressStage({ draft, change, onNext, onBack }: StageProps) {
  const { busy, refusal, run } = useOrder()
  async function submit() {
    await run(async () => {
      const probe = await probeCluster(draft.address.trim())
      const same = probe.fingerprint === draft.probe?.fingerprint
      change({ probe, compared: same && draft.compared, test: null })
      onNext()
    })
  }
  return (
    <Form submitLabel="Find it" busyLabel="Knocking…" busy={busy} error={refusal} onSubmit={submit} onBack={onBack}>
      <Field
        label="Address of any node"
        value={draft.address}
        onChange={(event) => change({ address: event.target.value })}
        placeholder="192.168.1.10"
        hint="A name or an IP address; the port is 8006 unless you say otherwise. The other nodes are found from this one."
        autoCapitalize="none"
        autoComplete="off"
        spellCheck={false}
        inputMode="url"
        readOnly={busy}
        required
      />
    </Form>
  )
}
