using System.Globalization;
using System.Text.Json;
using Jarvis.Proxmox.Wire;

namespace Jarvis.Proxmox;

public sealed partial class ProxmoxClient
{
    /// <summary>Returns a node's guests of one type.</summary>
    public Task<IReadOnlyList<GuestStatus>> GetGuestsAsync(
        string node,
        GuestType type,
        CancellationToken cancellationToken
    ) =>
        ReadNodeAsync<IReadOnlyList<GuestStatus>>(
            type == GuestType.Qemu ? "/nodes/{node}/qemu" : "/nodes/{node}/lxc",
            node,
            options.StatusAge,
            cancellationToken
        );

    /// <summary>Returns a node's VMs with their QMP status. Expensive: the node queries each VM.</summary>
    public Task<IReadOnlyList<GuestStatus>> GetMachinesAsync(string node, CancellationToken cancellationToken) =>
        ReadUncachedAsync<IReadOnlyList<GuestStatus>>(
            ApiPath.Create("/nodes/{node}/qemu", node).WithQuery(new Form().Add("full", true)),
            cancellationToken
        );

    public Task<GuestStatus> GetGuestStatusAsync(
        string node,
        GuestType type,
        int vmid,
        CancellationToken cancellationToken
    ) => GetGuestStatusAsync(node, type, vmid, options.StatusAge, cancellationToken);

    public Task<GuestStatus> GetGuestStatusAsync(
        string node,
        GuestType type,
        int vmid,
        TimeSpan maxAge,
        CancellationToken cancellationToken
    ) => ReadAsync<GuestStatus>(GuestPath("/status/current", node, type, vmid), maxAge, cancellationToken);

    /// <summary>Returns the guest's configuration with pending changes applied.</summary>
    public async Task<GuestConfig> GetGuestConfigAsync(
        string node,
        GuestType type,
        int vmid,
        CancellationToken cancellationToken
    ) =>
        new(
            await ReadAsync<IReadOnlyDictionary<string, JsonElement>>(
                GuestPath("/config", node, type, vmid),
                options.StatusAge,
                cancellationToken
            )
        );

    /// <summary>Returns the guest's configuration, bypassing the cache and requests in flight.</summary>
    public async Task<GuestConfig> GetGuestConfigNowAsync(
        string node,
        GuestType type,
        int vmid,
        CancellationToken cancellationToken
    ) =>
        new(
            await ReadUncachedAsync<IReadOnlyDictionary<string, JsonElement>>(
                GuestPath("/config", node, type, vmid),
                cancellationToken
            )
        );

    /// <summary>Returns the guest's status, bypassing the cache and requests in flight.</summary>
    public Task<GuestStatus> GetGuestStatusNowAsync(
        string node,
        GuestType type,
        int vmid,
        CancellationToken cancellationToken
    ) => ReadUncachedAsync<GuestStatus>(GuestPath("/status/current", node, type, vmid), cancellationToken);

    /// <summary>Returns the guest's settings with the pending values that apply at the next start.</summary>
    public Task<IReadOnlyList<PendingValue>> GetPendingAsync(
        string node,
        GuestType type,
        int vmid,
        CancellationToken cancellationToken
    ) =>
        ReadAsync<IReadOnlyList<PendingValue>>(
            GuestPath("/pending", node, type, vmid),
            options.StatusAge,
            cancellationToken
        );

    /// <summary>Returns the guest's snapshots, including the pseudo snapshot <c>current</c>.</summary>
    public Task<IReadOnlyList<Snapshot>> GetSnapshotsAsync(
        string node,
        GuestType type,
        int vmid,
        CancellationToken cancellationToken
    ) =>
        ReadAsync<IReadOnlyList<Snapshot>>(
            GuestPath("/snapshot", node, type, vmid),
            options.StatusAge,
            cancellationToken
        );

    public Task<IReadOnlyList<RrdPoint>> GetGuestRrdAsync(
        string node,
        GuestType type,
        int vmid,
        RrdSpan span,
        RrdFold fold,
        CancellationToken cancellationToken
    ) => ReadRrdAsync(GuestPath("/rrddata", node, type, vmid), span, fold, cancellationToken);

    /// <summary>Returns the nodes that a VM can migrate to and what blocks the migration.</summary>
    public Task<MigrationCheck> CheckMigrationAsync(
        string node,
        int vmid,
        string? target,
        CancellationToken cancellationToken
    ) =>
        ReadUncachedAsync<MigrationCheck>(
            GuestPath("/migrate", node, GuestType.Qemu, vmid).WithQuery(new Form().Add("target", target)),
            cancellationToken
        );

    /// <summary>
    /// Returns the network interfaces inside a guest. A VM needs a running guest agent; a stopped container has none.
    /// </summary>
    public async Task<IReadOnlyList<GuestInterface>> GetGuestInterfacesAsync(
        string node,
        GuestType type,
        int vmid,
        CancellationToken cancellationToken
    )
    {
        if (type == GuestType.Qemu)
        {
            return await QueryAgentAsync<IReadOnlyList<GuestInterface>>(
                "/agent/network-get-interfaces",
                node,
                vmid,
                cancellationToken
            );
        }

        var path = GuestPath("/interfaces", node, type, vmid);
        var data = await ReadUncachedAsync<JsonElement>(path, cancellationToken);
        return data.ValueKind == JsonValueKind.Null
            ? []
            : Deserialize(data, json.IReadOnlyListGuestInterface, HttpMethod.Get, path);
    }

    public Task<GuestOs> GetGuestOsAsync(string node, int vmid, CancellationToken cancellationToken) =>
        QueryAgentAsync<GuestOs>("/agent/get-osinfo", node, vmid, cancellationToken);

    public Task<IReadOnlyList<GuestFileSystem>> GetGuestFileSystemsAsync(
        string node,
        int vmid,
        CancellationToken cancellationToken
    ) => QueryAgentAsync<IReadOnlyList<GuestFileSystem>>("/agent/get-fsinfo", node, vmid, cancellationToken);

    /// <summary>Pings the guest agent. Throws if it does not respond.</summary>
    public Task PingAgentAsync(string node, int vmid, CancellationToken cancellationToken) =>
        WriteAsync(
            HttpMethod.Post,
            GuestPath("/agent/ping", node, GuestType.Qemu, vmid),
            new Form(),
            cancellationToken
        );

    /// <summary>Starts a command in a VM through the guest agent and returns its process ID in the guest.</summary>
    public async Task<int> ExecuteInGuestAsync(
        string node,
        int vmid,
        IReadOnlyList<string> command,
        string? input,
        CancellationToken cancellationToken
    )
    {
        ArgumentOutOfRangeException.ThrowIfZero(command.Count);
        var response = await WriteAsync(
            HttpMethod.Post,
            GuestPath("/agent/exec", node, GuestType.Qemu, vmid),
            new Form().Add("command", command).Add("input-data", input),
            cancellationToken
        );
        return
            response.ValueKind == JsonValueKind.Object
            && response.TryGetProperty("pid", out var pid)
            && int.TryParse(pid.ToString(), NumberStyles.None, CultureInfo.InvariantCulture, out var number)
            ? number
            : throw new ProxmoxException(
                ProxmoxFailure.OutcomeUnknown,
                $"VM {vmid} accepted the command but returned no process ID."
            );
    }

    public Task<AgentExecution> GetExecutionAsync(
        string node,
        int vmid,
        int pid,
        CancellationToken cancellationToken
    ) =>
        ReadUncachedAsync<AgentExecution>(
            GuestPath("/agent/exec-status", node, GuestType.Qemu, vmid).WithQuery(new Form().Add("pid", pid)),
            cancellationToken
        );

    private static ApiPath GuestPath(
        string suffix,
        string node,
        GuestType type,
        int vmid,
        params ReadOnlySpan<string> segments
    ) =>
        ApiPath.Create(
            (type == GuestType.Qemu ? "/nodes/{node}/qemu/{vmid}" : "/nodes/{node}/lxc/{vmid}") + suffix,
            [node, vmid.ToString(CultureInfo.InvariantCulture), .. segments]
        );

    private async Task<T> QueryAgentAsync<T>(
        string suffix,
        string node,
        int vmid,
        CancellationToken cancellationToken
    ) =>
        (
            await ReadUncachedAsync<AgentResponse<T>>(GuestPath(suffix, node, GuestType.Qemu, vmid), cancellationToken)
        ).Result;
}
