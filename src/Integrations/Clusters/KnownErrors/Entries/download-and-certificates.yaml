# Downloads of images and templates, and ACME certificates.

- id: download-not-found
  pattern: 'ERROR 404|404 Not Found'
  appliesTo: [download]
  specificity: 80
  title: File not found on the server
  cause: "The server has no file at this address."
  nextStep: "Check the URL. For a container template, refresh the list with `pveam update`."
  sample: '2026-01-10 02:00:01 ERROR 404: Not Found.'

- id: download-denied
  pattern: 'ERROR 40[13]|403 Forbidden'
  appliesTo: [download]
  specificity: 78
  title: Server refused the download
  cause: "The server refused the download. The link needs a login or has expired."
  nextStep: "Use a current direct link, or download the file yourself and upload it."
  sample: '2026-01-10 02:00:01 ERROR 403: Forbidden.'

- id: download-checksum-mismatch
  pattern: 'checksum mismatch: got ''[^'']+'' != expect ''[^'']+''(, aborting|\s*$)'
  appliesTo: [task]
  specificity: 82
  title: Checksum does not match
  cause: "The file's checksum differs from the expected one. The download is damaged, or the checksum is for another file."
  nextStep: "Compare the checksum and its algorithm with the publisher's, and download the file again."
  sample: 'TASK ERROR: checksum mismatch: got ''ab12'' != expect ''cd34'''

- id: download-file-exists
  pattern: 'refusing to override existing file'
  appliesTo: [task]
  specificity: 80
  title: File already exists
  cause: "The storage already has a file with this name."
  nextStep: "Use the existing file, or choose another name."
  sample: 'TASK ERROR: refusing to override existing file ''/var/lib/vz/template/iso/debian-12.iso'''

- id: tls-certificate-untrusted
  pattern: 'certificate verify failed|Certificate verification failed|cannot verify \S+ certificate|The certificate of \S+ (is not trusted|has expired)'
  appliesTo: [task]
  specificity: 68
  title: Server certificate is not trusted
  cause: "The node does not trust the server's TLS certificate. It is expired, self-signed or issued for another name, or the node's clock is wrong."
  nextStep: "Check the address and the node's time, and update the ca-certificates package. For a private CA, install its certificate on the node."
  sample: 'ERROR: The certificate of ''images.example.com'' is not trusted.'

- id: acme-challenge-failed
  pattern: 'validating challenge ''[^'']+'' failed'
  appliesTo: [certificate]
  specificity: 62
  title: Domain validation failed
  cause: "The certificate authority could not validate the domain."
  nextStep: "For an HTTP challenge, the name must point to the node, and port 80 must be reachable from the internet. For a DNS challenge, check the plugin and raise its validation delay."
  sample: 'TASK ERROR: validating challenge ''https://acme-v02.api.letsencrypt.org/acme/authz/1/2'' failed - status: invalid'

- id: acme-dns-plugin-failed
  pattern: 'Error add(ing)? txt (record )?for domain|proxmox-acme setup .*failed'
  appliesTo: [certificate]
  specificity: 76
  title: DNS record could not be created
  cause: "The ACME DNS plugin could not create the validation record."
  nextStep: "Check the plugin's API credentials, and that they may edit this zone."
  sample: '[Sat Jan 10 02:00:01 UTC 2026] Error add txt for domain:_acme-challenge.pve.example.com'

- id: acme-rate-limited
  pattern: 'acme:error:rateLimited|too many (certificates|failed authorizations)|429 Too Many Requests'
  appliesTo: [certificate]
  specificity: 84
  title: Certificate rate limit reached
  cause: "The certificate authority's rate limit for this domain or account is used up."
  nextStep: "Wait until the time in the log, and test with the staging directory meanwhile."
  sample: 'TASK ERROR: Error: POST to https://acme-v02.api.letsencrypt.org/acme/new-order {"type": "urn:ietf:params:acme:error:rateLimited"}'

- id: acme-port-in-use
  pattern: 'Failed to initialize HTTP daemon|Address already in use'
  appliesTo: [certificate]
  specificity: 82
  title: Port 80 is in use
  cause: "Another program on the node uses port 80, which the HTTP challenge needs."
  nextStep: "Stop that program during the renewal, or use a DNS challenge."
  sample: 'TASK ERROR: Failed to initialize HTTP daemon'

- id: acme-not-configured
  pattern: 'ACME account config file ''[^'']+'' does not exist|ACME domain list in node configuration is missing'
  appliesTo: [certificate]
  specificity: 80
  title: ACME is not set up
  cause: "The node has no ACME account or no domain for its certificate."
  nextStep: "Register an account in Proxmox under Datacenter → ACME, and add a domain under the node's Certificates."
  sample: 'TASK ERROR: ACME account config file ''default'' does not exist.'
