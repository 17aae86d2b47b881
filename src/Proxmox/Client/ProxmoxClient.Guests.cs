using System.Globalization;
using System.Text.Json;
using Jarvis.Proxmox.Wire;

namespace Jarvis.Proxmox;

public sealed partial class ProxmoxClient
{
    /// <summary>Returns a node's guests of one type.</summary>
    public Task<IReadOnlyList<LiveGuestStatus>> GetGuestsAsync(
        string node,
        ApiGuestType type,
        CancellationToken cancellationToken
    ) =>
        ReadNodeAsync<IReadOnlyList<LiveGuestStatus>>(
            type == ApiGuestType.Qemu ? "/nodes/{node}/qemu" : "/nodes/{node}/lxc",
            node,
            options.StatusAge,
            cancellationToken
        );

    /// <summary>Returns a node's VMs with their QMP status. Expensive: the node queries each VM.</summary>
    public Task<IReadOnlyList<LiveGuestStatus>> GetMachinesAsync(string node, CancellationToken cancellationToken) =>
        ReadUncachedAsync<IReadOnlyList<LiveGuestStatus>>(
            ApiPath.Create("/nodes/{node}/qemu", node).WithQuery(new Form().Add("full", true)),
            cancellationToken
        );

    /// <summary>Returns a node's containers, bypassing the cache.</summary>
    public Task<IReadOnlyList<LiveGuestStatus>> GetContainersNowAsync(
        string node,
        CancellationToken cancellationToken
    ) =>
        ReadUncachedAsync<IReadOnlyList<LiveGuestStatus>>(ApiPath.Create("/nodes/{node}/lxc", node), cancellationToken);

    /// <summary>Returns the guest's live status. <c>disk</c> is 0 for a VM and for a stopped container.</summary>
    public Task<LiveGuestStatus> GetGuestStatusAsync(
        string node,
        ApiGuestType type,
        int vmid,
        CancellationToken cancellationToken
    ) => GetGuestStatusAsync(node, type, vmid, options.StatusAge, cancellationToken);

    public async Task<LiveGuestStatus> GetGuestStatusAsync(
        string node,
        ApiGuestType type,
        int vmid,
        TimeSpan maxAge,
        CancellationToken cancellationToken
    )
    {
        ObjectDisposedException.ThrowIf(disposed.IsCancellationRequested, this);
        cancellationToken.ThrowIfCancellationRequested();
        var path = GuestPath("/status/current", node, type, vmid);
        if (policy is not null)
        {
            return await GetGuestStatusNowAsync(node, type, vmid, cancellationToken);
        }

        return await cache
            .GetAsync(path.Value, maxAge, options.StorageAge, () =>
                GetGuestStatusNowAsync(node, type, vmid, disposed.Token)
            )
            .WaitAsync(cancellationToken);
    }

    /// <summary>Returns the guest's configuration with pending changes applied.</summary>
    /// <remarks>On Proxmox VE 9, a container's <c>env</c> needs VM.Config.Options.</remarks>
    public async Task<GuestConfig> GetGuestConfigAsync(
        string node,
        ApiGuestType type,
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
        ApiGuestType type,
        int vmid,
        CancellationToken cancellationToken
    ) =>
        new(
            await ReadUncachedAsync<IReadOnlyDictionary<string, JsonElement>>(
                GuestPath("/config", node, type, vmid),
                cancellationToken
            )
        );

    /// <summary>
    /// Returns the guest's status, bypassing the cache. A request that timed out is not repeated while the guest has a
    /// running task, for up to two minutes.
    /// </summary>
    public Task<LiveGuestStatus> GetGuestStatusNowAsync(
        string node,
        ApiGuestType type,
        int vmid,
        CancellationToken cancellationToken
    )
    {
        ObjectDisposedException.ThrowIf(disposed.IsCancellationRequested, this);
        var path = GuestPath("/status/current", node, type, vmid);
        if (policy is not null)
        {
            return ReadWithPolicyAsync(policy, path, () => EnqueueAsync(disposed.Token), cancellationToken);
        }

        return ShareAsync(
            path,
            async token =>
            {
                await options.AdmitCall(token);
                return await EnqueueAsync(token);
            },
            cancellationToken
        );

        Task<LiveGuestStatus> EnqueueAsync(CancellationToken token) =>
            guestStatuses.GetAsync(path.Value, () => owner.FetchGuestStatusAsync(path, node, vmid), token);
    }

    /// <summary>Returns the guest's settings with the pending values that apply at the next start.</summary>
    public Task<IReadOnlyList<PendingValue>> GetPendingAsync(
        string node,
        ApiGuestType type,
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
        ApiGuestType type,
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
        ApiGuestType type,
        int vmid,
        RrdSpan span,
        RrdFold fold,
        CancellationToken cancellationToken
    ) => ReadRrdAsync(GuestPath("/rrddata", node, type, vmid), span, fold, cancellationToken);

    /// <summary>Returns the nodes that a VM can migrate to and what blocks the migration.</summary>
    /// <remarks>
    /// Needs VM.Migrate, fails if the VM is locked, and does not check replication. Every other node is a key of
    /// <c>not_allowed_nodes</c>, with an empty object if it is allowed. Proxmox VE 7 lists nodes only for a stopped VM.
    /// </remarks>
    public Task<MigrationCheck> CheckMigrationAsync(
        string node,
        int vmid,
        string? target,
        CancellationToken cancellationToken
    ) =>
        ReadUncachedAsync<MigrationCheck>(
            GuestPath("/migrate", node, ApiGuestType.Qemu, vmid).WithQuery(new Form().Add("target", target)),
            cancellationToken
        );

    /// <summary>
    /// Returns the network interfaces inside a guest. A VM needs a running guest agent; a stopped container has none.
    /// </summary>
    /// <remarks>
    /// Containers need Proxmox VE 8. Reading from a guest agent needs VM.GuestAgent.Audit, or VM.Monitor before 9.
    /// </remarks>
    public async Task<IReadOnlyList<GuestInterface>> GetGuestInterfacesAsync(
        string node,
        ApiGuestType type,
        int vmid,
        CancellationToken cancellationToken
    )
    {
        if (type == ApiGuestType.Qemu)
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
            GuestPath("/agent/ping", node, ApiGuestType.Qemu, vmid),
            new Form(),
            cancellationToken
        );

    /// <summary>
    /// Starts a command in a VM through the guest agent and returns its process ID in the guest. A command or input
    /// beyond ASCII needs <c>sh</c> in the guest.
    /// </summary>
    /// <remarks>
    /// Needs VM.GuestAgent.Unrestricted, or VM.Monitor before Proxmox VE 9. <c>command</c> is a string list on 7, and
    /// an array from 8.
    /// </remarks>
    public async Task<int> ExecuteInGuestAsync(
        string node,
        int vmid,
        IReadOnlyList<string> command,
        string? input,
        CancellationToken cancellationToken
    )
    {
        ArgumentOutOfRangeException.ThrowIfZero(command.Count);
        var encoded = GuestAgentText.Encode(command, input);
        JsonElement response;
        try
        {
            response = await WriteAsync(
                HttpMethod.Post,
                GuestPath("/agent/exec", node, ApiGuestType.Qemu, vmid),
                new Form().Add("command", encoded.Command).Add("input-data", encoded.Input),
                cancellationToken
            );
        }
        catch (ProxmoxException e) when (e.IsAgentCommandDisabled)
        {
            throw e.Wrap(e.Kind, ProxmoxException.AgentCommandDisabled, e.Diagnostic);
        }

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

    /// <summary>Trims the file systems of a VM through the guest agent, and returns the errors.</summary>
    /// <remarks>
    /// Needs VM.GuestAgent.FileSystemMgmt or VM.GuestAgent.Unrestricted, or VM.Monitor before Proxmox VE 9. The call
    /// answers only when the trim has ended, and returns the agent's own error as a result.
    /// </remarks>
    public async Task<IReadOnlyList<string>> TrimGuestAsync(string node, int vmid, CancellationToken cancellationToken)
    {
        var path = GuestPath("/agent/fstrim", node, ApiGuestType.Qemu, vmid);
        var response = await WriteAsync(HttpMethod.Post, path, new Form(), cancellationToken);
        var trim = Deserialize(response, json.AgentResponseAgentTrim, HttpMethod.Post, path).Result;
        if (trim.Error is { } error)
        {
            return [error.Desc ?? "the agent gave no reason"];
        }

        // As for "fstrim --all", it is no error if a file system cannot be trimmed at all.
        return
        [
            .. from fileSystem in trim.Paths ?? []
            where fileSystem.Error is not (null or "trim not supported")
            where !fileSystem.Error!.EndsWith("Read-only file system", StringComparison.Ordinal)
            select $"{fileSystem.Path}: {fileSystem.Error}",
        ];
    }

    /// <summary>Returns the status of a command, with its output decoded as UTF-8.</summary>
    /// <remarks>
    /// A killed process has <c>signal</c> instead of <c>exitcode</c>. Incomplete output sets <c>out-truncated</c> or
    /// <c>err-truncated</c>.
    /// </remarks>
    public async Task<AgentExecution> GetExecutionAsync(
        string node,
        int vmid,
        int pid,
        CancellationToken cancellationToken
    )
    {
        var execution = await ReadUncachedAsync<AgentExecution>(
            GuestPath("/agent/exec-status", node, ApiGuestType.Qemu, vmid).WithQuery(new Form().Add("pid", pid)),
            cancellationToken
        );
        return execution with
        {
            OutData = GuestAgentText.Decode(execution.OutData),
            ErrData = GuestAgentText.Decode(execution.ErrData),
        };
    }

    private async Task<LiveGuestStatus> FetchGuestStatusAsync(ApiPath path, string node, int vmid)
    {
        if (guestStatuses.HasTimedOut(path.Value) && await FindRunningTaskAsync(node, vmid, disposed.Token) is { } task)
        {
            throw new ProxmoxException(
                ProxmoxFailure.Timeout,
                $"Guest {vmid} does not report its status while its {task.Type} task is running. "
                    + "Try again when the task has ended."
            )
            {
                Method = HttpMethod.Get.Method,
                Path = path.Value,
            };
        }

        guestStatuses.ClearTimeout(path.Value);
        try
        {
            return (await FetchWithFailoverAsync<LiveGuestStatus>(path, disposed.Token)).Data!;
        }
        catch (ProxmoxException failure) when (failure.Kind is ProxmoxFailure.Timeout)
        {
            guestStatuses.RecordTimeout(path.Value);
            throw;
        }
    }

    private static ApiPath GuestPath(
        string suffix,
        string node,
        ApiGuestType type,
        int vmid,
        params ReadOnlySpan<string> segments
    ) =>
        ApiPath.Create(
            (type == ApiGuestType.Qemu ? "/nodes/{node}/qemu/{vmid}" : "/nodes/{node}/lxc/{vmid}") + suffix,
            [node, vmid.ToString(CultureInfo.InvariantCulture), .. segments]
        );

    private async Task<T> QueryAgentAsync<T>(
        string suffix,
        string node,
        int vmid,
        CancellationToken cancellationToken
    ) =>
        (
            await ReadUncachedAsync<AgentResponse<T>>(
                GuestPath(suffix, node, ApiGuestType.Qemu, vmid),
                cancellationToken
            )
        ).Result;
}
