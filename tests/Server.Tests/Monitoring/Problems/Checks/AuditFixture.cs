using System.Text.Json;
using System.Text.Json.Nodes;
using Jarvis.Integrations.Clusters;
using Jarvis.Monitoring.Problems;

namespace Jarvis.Server.Tests.Monitoring.Problems;

/// <summary>A well-configured cluster of three nodes with VM 100 and container 200. JSON is written with single quotes.</summary>
internal static class AuditFixture
{
    public const string Vm = "guest/100";
    public const string Container = "guest/200";
    public static readonly DateTimeOffset Now = new(2026, 12, 1, 0, 0, 0, TimeSpan.Zero);

    private const string ClusterResponses = """
        {
          '/cluster/backup': [{'id':'daily','all':1,'storage':'nas','compress':'zstd','prune-backups':{'keep-last':'7'}}],
          '/cluster/backup-info/not-backed-up': [],
          '/cluster/config/nodes': [
            {'node':'pve1','quorum_votes':'1','ring0_addr':'10.0.0.1'},
            {'node':'pve2','quorum_votes':'1','ring0_addr':'10.0.0.2'},
            {'node':'pve3','quorum_votes':'1','ring0_addr':'10.0.0.3'}],
          '/cluster/config/qdevice': {},
          '/cluster/options': {'keyboard':'en-us'},
          '/cluster/firewall/options': {'enable':1},
          '/cluster/ha/resources': [],
          '/cluster/replication': [],
          '/storage': [
            {'storage':'local','type':'dir','path':'/var/lib/vz','content':'iso,vztmpl,backup'},
            {'storage':'local-lvm','type':'lvmthin','content':'rootdir,images'},
            {'storage':'ceph','type':'rbd','content':'images'},
            {'storage':'pbs','type':'pbs','content':'backup'},
            {'storage':'nas','type':'nfs','path':'/mnt/pve/nas','content':'backup,images'}],
          '/access/users': [{'userid':'root@pam','realm-type':'pam','enable':1,'expire':0,'email':'ops@example.com'}],
          '/access/tfa': [{'userid':'root@pam','entries':[{'id':'a','type':'totp'}]}],
          '/access/acl': [
            {'path':'/','roleid':'Administrator','type':'group','ugid':'admins'},
            {'path':'/','roleid':'Administrator','type':'token','ugid':'ci@pve!deploy'},
            {'path':'/vms','roleid':'PVEVMUser','type':'user','ugid':'ann@pve'}],
          '/nodes//ceph/pool': [{'pool_name':'vms','size':3,'min_size':2}],
          'guest/100': {
            'ostype':'l26','cpu':'x86-64-v2-AES','cores':'2','agent':'1','onboot':'1','scsihw':'virtio-scsi-single',
            'scsi0':'local-lvm:vm-100-disk-0,discard=on,iothread=1,size=32G','ide2':'none,media=cdrom',
            'net0':'virtio=BC:24:11:00:00:01,bridge=vmbr0,firewall=1','pending':''},
          'guest/200': {
            'unprivileged':1,'onboot':1,'rootfs':'local-lvm:vm-200-disk-0,size=8G',
            'net0':'name=eth0,bridge=vmbr0,hwaddr=BC:24:11:00:00:02,ip=dhcp,type=veth'}
        }
        """;

    private const string NodeResponses = """
        {
          'status': {
            'pveversion':'pve-manager/9.1.1/42db4a6c','cpuinfo':{'cpus':8,'hvm':'1'},'current-kernel':{'machine':'x86_64'},
            'memory':{'total':34359738368},'swap':{'total':8589934592,'used':0},'rootfs':{'avail':53687091200}},
          'apt/repositories': {
            'errors':[],'files':[{'repositories':[{
              'Enabled':1,'Types':['deb'],'URIs':['http://download.proxmox.com/debian/pve'],'Suites':['trixie'],
              'Components':['pve-no-subscription']}]}],
            'standard-repos':[{'handle':'enterprise','status':0},{'handle':'no-subscription','status':1},{'handle':'test'}]},
          'apt/versions': [{'Package':'proxmox-ve','CurrentState':'Installed','RunningKernel':'6.17.2-1-pve'},
            {'Package':'pve-manager','CurrentState':'Installed','OldVersion':'9.1.1'}],
          'subscription': {'status':'notfound'},
          'services': [
            {'service':'chrony','active-state':'active','unit-state':'enabled'},
            {'service':'pvescheduler','active-state':'active','unit-state':'enabled'},
            {'service':'systemd-timesyncd','active-state':'inactive','unit-state':'not-found'}],
          'dns': {'dns1':'10.0.0.254'},
          'time': {'timezone':'Europe/Berlin'},
          'network': [
            {'iface':'eno1','type':'eth','active':1},{'iface':'eno2','type':'eth'},
            {'iface':'vmbr0','type':'bridge','active':1,'autostart':1,'bridge_ports':'eno1'}],
          'network#bridges': [{'iface':'vmbr0','type':'bridge','active':1},{'iface':'vnet1','type':'vnet'}],
          'certificates/info': [{'filename':'pve-ssl.pem','public-key-type':'rsaEncryption','public-key-bits':2048}],
          'disks/lvmthin': [{'vg':'pve','lv':'data','metadata_size':1000,'metadata_used':20}],
          'disks/zfs': [{'name':'tank','size':1000,'alloc':100}],
          'disks/zfs/tank': {'name':'tank','children':[{'name':'tank','children':[{'name':'sda'}]}]}
        }
        """;

    /// <summary>
    /// Each patch maps responses to replacements. Two objects are merged, and null removes an entry. A guest with the
    /// setting <c>stopped</c> is not running.
    /// </summary>
    public static AuditFacts Create(params string[] patches)
    {
        var view = CreateView();
        var responses = ParseObject(ClusterResponses);
        foreach (var node in view.Nodes)
        {
            foreach (var (path, response) in ParseObject(NodeResponses))
            {
                responses[$"/nodes/{node.Name}/{path}"] = response!.DeepClone();
            }
        }

        foreach (var patch in patches)
        {
            Merge(responses, ParseObject($"{{{patch}}}"));
        }

        var values = responses.ToDictionary(entry => entry.Key, entry => Parse(entry.Value!.ToJsonString()));
        var guests = view.Guests.Select(guest =>
            responses[guest.Ref]?["stopped"] is null ? guest : guest with { Status = GuestStatus.Stopped }
        );
        return new(view with { Guests = [.. guests] }, Now, values) { SeesAllGuests = true };
    }

    /// <summary>Returns a patch that gives a node one enabled repository.</summary>
    public static string WithRepository(string url, string suite, string component, string node = "pve1") =>
        $"'/nodes/{node}/apt/repositories':{{'files':[{{'repositories':[{{'Enabled':1,'Types':['deb'],"
        + $"'URIs':['{url}'],'Suites':['{suite}'],'Components':['{component}']}}]}}]}}";

    public static string WithEnterpriseRepository(string node = "pve1") =>
        WithRepository("https://enterprise.proxmox.com/debian/pve", "trixie", "pve-enterprise", node);

    public static ApiValue Parse(string json) => new(JsonElement.Parse(json.Replace('\'', '"')));

    private static JsonObject ParseObject(string json) => JsonNode.Parse(json.Replace('\'', '"'))!.AsObject();

    private static void Merge(JsonObject target, JsonObject patch)
    {
        foreach (var (key, value) in patch)
        {
            if (value is null)
            {
                target.Remove(key);
            }
            else if (value is JsonObject inner && target[key] is JsonObject existing)
            {
                Merge(existing, inner);
            }
            else
            {
                target[key] = value.DeepClone();
            }
        }
    }

    private static ClusterView CreateView() =>
        new()
        {
            Key = "lab",
            Header = new()
            {
                Name = "Lab",
                ObservedAt = Now,
                UnreachableSince = null,
                Error = null,
                Quorate = true,
                Version = null,
                Access = null,
                Observer = null,
                CadenceSeconds = 10,
            },
            Nodes = [CreateNode("pve1"), CreateNode("pve2"), CreateNode("pve3")],
            Guests = [CreateGuest(100, "web", GuestType.Vm), CreateGuest(200, "dns", GuestType.Container)],
            Storages =
            [
                new()
                {
                    Id = "pve1/local-lvm",
                    Name = "local-lvm",
                    Node = "pve1",
                    Shared = false,
                    Type = "lvmthin",
                    Status = StorageStatus.Available,
                },
                new()
                {
                    Id = "pve1/tank",
                    Name = "tank",
                    Node = "pve1",
                    Shared = false,
                    Type = "zfspool",
                    Status = StorageStatus.Available,
                },
                new()
                {
                    Id = "nas",
                    Name = "nas",
                    Node = null,
                    Shared = true,
                    Type = "nfs",
                    Content = ["backup", "images"],
                    Status = StorageStatus.Available,
                },
            ],
            Tasks = [],
        };

    private static NodeView CreateNode(string name) =>
        new()
        {
            Name = name,
            Status = NodeStatus.Online,
            ObservedAt = Now,
        };

    private static GuestView CreateGuest(int vmid, string name, GuestType type) =>
        new()
        {
            Vmid = vmid,
            Name = name,
            Node = "pve1",
            Type = type,
            Status = GuestStatus.Running,
            MaxMemory = 8L << 30,
        };
}
