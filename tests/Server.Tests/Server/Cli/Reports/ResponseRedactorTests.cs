using System.Text.Json;
using System.Text.Json.Nodes;
using Jarvis.Maintenance.Backups;
using Jarvis.Server.Cli;

namespace Jarvis.Server.Tests.Server.Cli;

public sealed class ResponseRedactorTests
{
    private const string Config = "/nodes/{node}/qemu/{vmid}/config";
    private readonly ResponseRedactor _redactor = new();

    [Theory]
    [InlineData(
        Config,
        """{"name":4711,"cores":"2","cipassword":123456,"sshkeys":"ssh-ed25519 AAAA","description":"pin","new-field":7}""",
        """{"name":"guest-1","cores":"2"}"""
    )]
    [InlineData(
        Config,
        """{"scsi0":"tank:vm-100-disk-0,serial=12345,size=32G","ide2":"nas:iso/acme.iso,media=cdrom","scsi1":"/dev/disk/by-id/ata-S1"}""",
        """{"scsi0":"storage-1:vm-100-disk-0,size=32G","ide2":"storage-2:iso/volume-1,media=cdrom","scsi1":"/path-1"}"""
    )]
    [InlineData(
        Config,
        """{"net0":"virtio=BC:24:11:00:00:01,bridge=vmbr0","net1":"name=eth0,hwaddr=BC:24:11:00:00:02,ip=10.0.0.2/24,gw=10.0.0.1"}""",
        """{"net0":"virtio=02:00:00:00:00:01,bridge=vmbr0","net1":"name=eth0,hwaddr=02:00:00:00:00:02,ip=address-1/0"}"""
    )]
    [InlineData(
        "/cluster/status",
        """[{"type":"cluster","id":"cluster","name":"acme","nodes":3},{"type":"node","id":"node/zeus","name":"zeus","ip":"10.0.0.1"}]""",
        """[{"type":"cluster","id":"cluster","name":"cluster-1","nodes":3},{"type":"node","id":"node/node-1","name":"node-1"}]"""
    )]
    [InlineData(
        "/cluster/backup",
        """[{"id":"acme","schedule":"mon..fri 02:30","vmid":"100,101","mailto":"ann@example.org","comment":"x"}]""",
        """[{"id":"job-1","schedule":"mon..fri 02:30","vmid":"100,101"}]"""
    )]
    [InlineData(
        "/nodes/{node}/disks/list",
        """[{"devpath":"/dev/sda","serial":"S1","wwn":"0x5","by_id_link":"/dev/disk/by-id/S1","wearout":"N/A","size":"secret"}]""",
        """[{"devpath":"/dev/sda","wearout":"N/A","size":"[redacted]"}]"""
    )]
    [InlineData(
        "/access/permissions",
        """{"/":{"Sys.Audit":1},"/vms/100":{"VM.Audit":0},"/storage/nas":{},"/pool/a/b":{},"/access/groups/hr":{}}""",
        """{"/":{"Sys.Audit":1},"/vms/100":{"VM.Audit":0},"/storage/storage-1":{},"/pool/pool-1/pool-2":{},"/access/name-1/name-2":{}}"""
    )]
    [InlineData(
        "/access/users",
        """[{"userid":"ann@corp","email":"ann@acme.org","firstname":"Ann","groups":"hr,it","keys":"x","tokens":[{"tokenid":"ci","comment":"x","privsep":0}]},{"userid":"root@pam","email":"me@acme.invalid"}]""",
        """[{"userid":"user-1@realm-1","email":"[redacted]","groups":"user-group-1,user-group-2","tokens":[{"tokenid":"token-1","privsep":0}]},{"userid":"root@pam","email":"[redacted].invalid"}]"""
    )]
    [InlineData(
        "/access/acl",
        """[{"path":"/pool/acme","type":"group","ugid":"hr","roleid":"AcmeOps"},{"path":"/","type":"token","ugid":"ann@pve!ci","roleid":"Administrator"}]""",
        """[{"path":"/pool/pool-1","type":"group","ugid":"user-group-1","roleid":"role-1"},{"path":"/","type":"token","ugid":"user-1@pve!token-1","roleid":"Administrator"}]"""
    )]
    [InlineData(
        "/nodes/{node}/network",
        """[{"iface":"vmbracme","type":"bridge","bridge_ports":"enx001122334455 eth0","cidr":"10.0.0.1/24","gateway":"10.0.0.2","comments":"x","options":["hwaddress 00:11:22:33:44:55"]}]""",
        """[{"iface":"vmbr-1","type":"bridge","bridge_ports":"device-1 eth0"}]"""
    )]
    [InlineData(
        "/nodes/{node}/qemu/{vmid}/pending",
        """[{"key":"name","value":"acme","pending":"acme2"},{"key":"cipassword","value":123456},{"key":"sshkeys","value":"ssh-ed25519 A","delete":1},{"key":"cores","value":2}]""",
        """[{"key":"name","value":"guest-1","pending":"guest-2"},{"key":"cipassword","value":"[redacted]"},{"key":"sshkeys","value":"[redacted]","delete":1},{"key":"cores","value":2}]"""
    )]
    [InlineData(
        "/nodes/{node}/apt/repositories",
        """{"files":[{"path":"/etc/apt/acme.list","repositories":[{"URIs":["https://ann:pw@acme.org","https://ann:pw@enterprise.proxmox.com/debian/pve"],"Suites":["acme","trixie"],"Components":["acme","pvetest"],"Enabled":1,"Comment":"x"}]}]}""",
        """{"files":[{"path":"/path-1","repositories":[{"URIs":["http://mirror-1/","http://enterprise.proxmox.com/pve"],"Suites":["suite-1","trixie"],"Components":["component-1","pvetest"],"Enabled":1}]}]}"""
    )]
    [InlineData(
        "/nodes/{node}/subscription",
        """{"status":"active","key":"pve2c-0123456789","serverid":"ABCDEF","signature":"x","url":"https://acme.org"}""",
        """{"status":"active"}"""
    )]
    [InlineData("/nodes/{node}/dns", """{"dns1":"10.0.0.1","search":"acme.org"}""", """{"dns1":"[redacted]"}""")]
    [InlineData(
        "/cluster/config/nodes",
        """[{"node":"zeus","name":"zeus","ring0_addr":"10.0.0.1","quorum_votes":"1"}]""",
        """[{"node":"node-1","name":"node-1","ring0_addr":"[redacted]","quorum_votes":"1"}]"""
    )]
    [InlineData(
        "/cluster/options",
        """{"migration":{"type":"insecure","network":"10.0.0.0/24"},"http_proxy":"http://ann:pw@acme.org","email_from":"a@acme.org","allowed-tags":["acme"]}""",
        """{"migration":{"type":"insecure"}}"""
    )]
    [InlineData(
        "/storage",
        """[{"storage":"nas","path":"/mnt/acme","monhost":"10.0.0.1","server":"nas.acme.org","prune-backups":"keep-last=3"}]""",
        """[{"storage":"storage-1","path":"/mnt/path-1","monhost":"[redacted]","prune-backups":"keep-last=3"}]"""
    )]
    public void Only_known_fields_and_values_are_kept(string template, string response, string expected) =>
        Assert.Equal(JsonNode.Parse(expected)!.ToJsonString(), Redact(template, response).ToJsonString());

    [Theory]
    [InlineData("OK", "OK")]
    [InlineData("WARNINGS: 2", "WARNINGS: 2")]
    [InlineData("the password is hunter2", "[redacted]")]
    [InlineData(
        "Permission check failed (/storage/nas, Datastore.Audit)",
        "Permission check failed (/storage/storage-1, Datastore.Audit)"
    )]
    [InlineData(
        "could not activate storage 'nas': Can't connect to 10.0.0.5:8007 (No route to host)",
        "could not activate storage 'storage-1': Can't connect to [redacted] (No route to host)"
    )]
    public void Messages_keep_only_known_phrases(string message, string expected) =>
        Assert.Equal(expected, _redactor.RedactMessage(message));

    [Fact]
    public void A_redacted_backup_command_still_names_its_storage()
    {
        var line = _redactor.RedactMessage(
            "INFO: starting new backup job: vzdump 100 101 --storage nas --mailto ann@example.org --mode snapshot"
        );

        Assert.Equal(
            "INFO: starting new backup job: vzdump 100 101 --storage storage-1 --[redacted] --mode snapshot",
            line
        );
        Assert.Equal("storage-1", VzdumpCommand.Parse(line)?.Storage);
    }

    [Fact]
    public void A_name_has_one_pseudonym_in_responses_paths_and_UPIDs()
    {
        const string upid = "UPID:hera:00000001:00000002:65000000:imgdel:100@nas:ann@example.org@corp!ci:";
        const string expected = "UPID:node-2:00000001:00000002:65000000:imgdel:100@storage-1:user-1@realm-1!token-1:";
        var resources = Redact("/cluster/resources", """[{"node":"zeus"},{"id":"storage/hera/nas","storage":"nas"}]""");

        var tasks = Redact("/cluster/tasks", JsonSerializer.Serialize(new[] { new { upid, node = "hera" } }));

        Assert.Equal("storage/node-2/storage-1", (string?)resources[1]!["id"]);
        Assert.Equal(expected, (string?)tasks[0]!["upid"]);
        Assert.Equal("node-2", (string?)tasks[0]!["node"]);
        Assert.Equal(
            $"/nodes/node-2/tasks/{expected}/log",
            _redactor.RedactPath(new("/nodes/{node}/tasks/{upid}/log", "hera", upid))
        );
    }

    private JsonNode Redact(string template, string json)
    {
        using var document = JsonDocument.Parse(json);
        return _redactor.RedactData(template, document.RootElement)!;
    }
}
