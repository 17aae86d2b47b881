/** The data format; see docs/development/releasing.md. */
export const FORMAT = 6

// The addresses and credentials of a fixture. The tests listen on the same addresses, because the data stores them.
export const HOST = '127.77.0.1'
export const PROXMOX = `${HOST}:28006`
export const PBS_PORT = 28007
export const MOCK_PORT = 28080
export const MOCK = `http://${HOST}:${MOCK_PORT}`
export const SMTP_PORT = 28025
export const MQTT = `mqtt://${HOST}:28083`
export const SERVER_PORT = 25080
export const SERVER = `127.0.0.1:${SERVER_PORT}`
export const SSH_PORT = 28022
/** The simulator's NUT server listens on 127.0.0.1. */
export const NUT_PORT = 28093
export const SECOND_PROXMOX = `${HOST}:28016`

export const PROXMOX_TOKEN = 'root@pam!fixture=00000000-0000-4000-8000-000000000001'
export const KEYWORD = 'throwaway keyword'
export const passwords = {
  admin: 'throwaway admin password',
  olga: 'throwaway operator password',
  vik: 'throwaway viewer password',
  sue: 'throwaway scoped password',
}
export const secret = (name) => `throwaway-${name}-0123456789abcdefghijklmnop`
