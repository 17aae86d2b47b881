using Jarvis.Simulator.Engine;

namespace Jarvis.Simulator.Api;

/// <summary>All simulated endpoints, with their required privileges and their parameters.</summary>
internal static partial class EndpointTable
{
    private const string Audit = "/ Sys.Audit";
    private const string CephAudit = "/ Sys.Audit|Datastore.Audit";
    private const string NodeAudit = "/nodes/{node} Sys.Audit";
    private const string NodeModify = "/nodes/{node} Sys.Modify";
    private const string StorageAudit = "/storage/{storage} Datastore.Audit|Datastore.AllocateSpace";
    private const string GuestAudit = "/vms/{vmid} VM.Audit";
    private const string GuestPower = "/vms/{vmid} VM.PowerMgmt";
    private const string AgentAudit = "/vms/{vmid} VM.GuestAgent.Audit|VM.GuestAgent.Unrestricted";
    private const string GuestConfigPrivileges =
        "/vms/{vmid} VM.Config.Disk|VM.Config.CDROM|VM.Config.CPU|VM.Config.Memory|"
        + "VM.Config.Network|VM.Config.HWType|VM.Config.Options|VM.Config.Cloudinit";

    private static readonly PveEndpoint[] Endpoints =
    [
        .. Cluster(),
        .. Access(),
        .. Nodes(),
        .. Host(),
        .. Storages(),
        .. Settings(),
        .. Qemu(),
        .. Lxc(),
    ];

    private static readonly PveEndpoint QemuSettings = Endpoints.First(e =>
        e is { Method: "PUT", Path: "/nodes/{node}/qemu/{vmid}/config" }
    );
    private static readonly PveEndpoint LxcSettings = Endpoints.First(e =>
        e is { Method: "PUT", Path: "/nodes/{node}/lxc/{vmid}/config" }
    );

    public static IReadOnlyList<PveEndpoint> All() => Endpoints;

    /// <summary>Returns the schema of a guest configuration key.</summary>
    public static EndpointParameter? ConfigParameter(GuestKind kind, string key) =>
        (kind == GuestKind.Qemu ? QemuSettings : LxcSettings).FindParameter(key);

    private static PveEndpoint Get(string path, string privileges, string parameters, EndpointHandler handler) =>
        Create("GET", path, privileges, parameters, handler);

    private static PveEndpoint Post(string path, string privileges, string parameters, EndpointHandler handler) =>
        Create("POST", path, privileges, parameters, handler);

    private static PveEndpoint Put(string path, string privileges, string parameters, EndpointHandler handler) =>
        Create("PUT", path, privileges, parameters, handler);

    private static PveEndpoint Delete(string path, string privileges, string parameters, EndpointHandler handler) =>
        Create("DELETE", path, privileges, parameters, handler);

    private static PveEndpoint Create(
        string method,
        string path,
        string privileges,
        string parameters,
        EndpointHandler handler
    ) =>
        new(method, path, privileges, parameters, handler)
        {
            ExecutionNode = path.StartsWith("/nodes/{node}/", StringComparison.Ordinal)
                ? ExecutionNode.FromPath
                : ExecutionNode.Local,
        };
}
