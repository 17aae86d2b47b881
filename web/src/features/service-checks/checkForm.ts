import type { ServiceCheckKind, ServiceCheckSettings } from '../../contract/rest.gen.ts'

interface KindText {
  readonly title: string
  readonly targetLabel: string
  readonly hint: string
}

const IN_GUEST = 'A VM needs the guest agent. A container needs SSH to its node.'

export const CHECK_KINDS: Readonly<Record<ServiceCheckKind, KindText>> = {
  http: {
    title: 'HTTP(S)',
    targetLabel: 'URL',
    hint: 'Jarvis sends a GET request.',
  },
  tcp: { title: 'TCP port', targetLabel: 'Host', hint: 'A host name or IP address.' },
  dns: { title: 'DNS', targetLabel: 'DNS server', hint: 'A host name or IP address.' },
  ping: { title: 'Ping', targetLabel: 'Host', hint: 'A host name or IP address.' },
  systemd: { title: 'systemd unit', targetLabel: 'Unit', hint: `Such as nginx.service. ${IN_GUEST}` },
  docker: { title: 'Docker container', targetLabel: 'Container', hint: `Its name or ID. ${IN_GUEST}` },
}

/** The text of each input. */
export const toForm = (settings: ServiceCheckSettings | null) => ({
  name: settings?.name ?? '',
  kind: settings?.kind ?? 'http',
  target: settings?.target ?? '',
  port: `${settings?.port ?? ''}`,
  expectedStatus: `${settings?.expectedStatus ?? ''}`,
  expectedText: settings?.expectedText ?? '',
  followRedirects: settings === null || settings.followRedirects === true,
  verifyCertificate: settings?.verifyCertificate ?? true,
  certificateWarningDays: `${settings?.certificateWarningDays ?? 14}`,
  dnsName: settings?.dnsName ?? '',
  dnsRecordType: settings?.dnsRecordType ?? 'A',
  intervalSeconds: `${settings?.intervalSeconds ?? 60}`,
  timeoutSeconds: `${settings?.timeoutSeconds ?? 10}`,
  failureThreshold: `${settings?.failureThreshold ?? 3}`,
  enabled: settings?.enabled ?? true,
})

export type CheckForm = ReturnType<typeof toForm>

const toOptionalNumber = (text: string) => (text === '' ? null : Number(text))

/** Leaves out what was typed for another kind, which the server would refuse. */
export function toSettings(form: CheckForm): ServiceCheckSettings {
  const isHttp = form.kind === 'http'
  const isDns = form.kind === 'dns'
  return {
    name: form.name.trim(),
    kind: form.kind,
    target: form.target.trim(),
    port: isDns || form.kind === 'tcp' ? toOptionalNumber(form.port) : null,
    expectedStatus: isHttp ? toOptionalNumber(form.expectedStatus) : null,
    expectedText: isHttp || isDns ? form.expectedText.trim() || null : null,
    followRedirects: isHttp && form.followRedirects,
    verifyCertificate: form.verifyCertificate,
    certificateWarningDays: Number(form.certificateWarningDays),
    dnsName: isDns ? form.dnsName.trim() : null,
    dnsRecordType: isDns ? form.dnsRecordType : null,
    intervalSeconds: Number(form.intervalSeconds),
    timeoutSeconds: Number(form.timeoutSeconds),
    failureThreshold: Number(form.failureThreshold),
    enabled: form.enabled,
  }
}
