namespace Jarvis.Proxmox;

public sealed partial class ProxmoxClient
{
    /// <summary>
    /// Starts the guest. Under HA, the task is <c>hastart</c>, which ends once the request is recorded.
    /// </summary>
    public Task<Upid> StartGuestAsync(string node, ApiGuestType type, int vmid, CancellationToken cancellationToken) =>
        StartGuestTaskAsync("/status/start", node, type, vmid, new Form(), cancellationToken);

    /// <summary>Stops the guest immediately, without shutting down its operating system.</summary>
    /// <remarks>Proxmox waits 10 s for the configuration lock, which a running shutdown holds.</remarks>
    public Task<Upid> StopGuestAsync(string node, ApiGuestType type, int vmid, CancellationToken cancellationToken) =>
        StartGuestTaskAsync("/status/stop", node, type, vmid, new Form(), cancellationToken);

    /// <summary>
    /// Stops the guest and aborts a running shutdown task, which would otherwise block the stop. Falls back to a plain
    /// stop where Proxmox refuses that option: for HA resources, and before Proxmox VE 8.2.
    /// </summary>
    /// <remarks>Another user's shutdown needs Sys.Modify on the node.</remarks>
    public async Task<Upid> StopGuestOverrulingShutdownAsync(
        string node,
        ApiGuestType type,
        int vmid,
        CancellationToken cancellationToken
    )
    {
        const string Option = "overrule-shutdown";
        try
        {
            return await StartGuestTaskAsync(
                "/status/stop",
                node,
                type,
                vmid,
                new Form().Add(Option, true),
                cancellationToken
            );
        }
        catch (ProxmoxException e) when (e.Kind is ProxmoxFailure.BadRequest && e.Errors.ContainsKey(Option))
        {
            // Parameters are checked before a task starts, so the first request had no effect.
            return await StopGuestAsync(node, type, vmid, cancellationToken);
        }
    }

    /// <summary>
    /// Shuts the guest down gracefully. With <paramref name="forceAfter"/>, stops it if it is still running after the
    /// timeout <paramref name="limit"/>.
    /// </summary>
    /// <remarks>
    /// A paused VM needs the forced stop; from Proxmox VE 8, so does one in <c>prelaunch</c> or <c>suspended</c>. HA
    /// always forces the stop after the timeout.
    /// </remarks>
    public Task<Upid> ShutDownGuestAsync(
        string node,
        ApiGuestType type,
        int vmid,
        TimeSpan limit,
        bool forceAfter,
        CancellationToken cancellationToken
    ) =>
        StartGuestTaskAsync(
            "/status/shutdown",
            node,
            type,
            vmid,
            new Form().Add("timeout", (long)limit.TotalSeconds).Add("forceStop", forceAfter ? true : null),
            cancellationToken
        );

    /// <summary>
    /// Reboots the guest. A VM's task ends with the VM off, and a separate task starts it; a paused VM is refused. A
    /// container's task also starts it, and kills it after the timeout.
    /// </summary>
    public Task<Upid> RebootGuestAsync(
        string node,
        ApiGuestType type,
        int vmid,
        TimeSpan limit,
        CancellationToken cancellationToken
    ) =>
        StartGuestTaskAsync(
            "/status/reboot",
            node,
            type,
            vmid,
            new Form().Add("timeout", (long)limit.TotalSeconds),
            cancellationToken
        );

    /// <summary>Hard-resets a VM.</summary>
    public Task<Upid> ResetVmAsync(string node, int vmid, CancellationToken cancellationToken) =>
        StartGuestTaskAsync("/status/reset", node, ApiGuestType.Qemu, vmid, new Form(), cancellationToken);

    /// <summary>Pauses a VM in memory, or hibernates it to disk.</summary>
    public Task<Upid> SuspendVmAsync(string node, int vmid, bool toDisk, CancellationToken cancellationToken) =>
        StartGuestTaskAsync(
            "/status/suspend",
            node,
            ApiGuestType.Qemu,
            vmid,
            new Form().Add("todisk", toDisk ? true : null),
            cancellationToken
        );

    public Task<Upid> ResumeVmAsync(string node, int vmid, CancellationToken cancellationToken) =>
        StartGuestTaskAsync("/status/resume", node, ApiGuestType.Qemu, vmid, new Form(), cancellationToken);

    /// <summary>
    /// Creates a snapshot. The reserved names are <c>current</c>, <c>pending</c> in any letter case (VMs) and
    /// <c>vzdump</c> (containers). From Proxmox VE 8, <c>vmstate</c> is refused for a VM with state that cannot be
    /// migrated.
    /// </summary>
    public Task<Upid> CreateSnapshotAsync(
        string node,
        ApiGuestType type,
        int vmid,
        string name,
        string? description,
        bool withMemory,
        CancellationToken cancellationToken
    ) =>
        StartGuestTaskAsync(
            "/snapshot",
            node,
            type,
            vmid,
            new Form()
                .Add("snapname", name)
                .Add("description", description)
                .Add("vmstate", withMemory && type == ApiGuestType.Qemu ? true : null),
            cancellationToken
        );

    /// <summary>
    /// Rolls back to a snapshot. The guest is stopped, and started again if <paramref name="start"/> is set.
    /// </summary>
    /// <remarks>
    /// The start is a separate task, and needs VM.PowerMgmt for a VM on Proxmox VE 9. A snapshot with RAM always starts
    /// the VM. Volume-chain snapshots roll back only to the newest.
    /// </remarks>
    public Task<Upid> RollBackSnapshotAsync(
        string node,
        ApiGuestType type,
        int vmid,
        string name,
        bool start,
        CancellationToken cancellationToken
    ) =>
        StartTaskAsync(
            HttpMethod.Post,
            GuestPath("/snapshot/{snapname}/rollback", node, type, vmid, name),
            new Form().Add("start", start ? true : null),
            cancellationToken
        );

    /// <summary>
    /// Deletes a snapshot. Fails after 10 s while a replication runs. Proxmox VE 9 refuses the newest volume-chain
    /// snapshot of a running VM's TPM state.
    /// </summary>
    public Task<Upid> DeleteSnapshotAsync(
        string node,
        ApiGuestType type,
        int vmid,
        string name,
        CancellationToken cancellationToken
    ) =>
        StartTaskAsync(
            HttpMethod.Delete,
            GuestPath("/snapshot/{snapname}", node, type, vmid, name),
            new Form(),
            cancellationToken
        );

    /// <summary>
    /// Migrates the guest. A running, replicated VM can move only to a replication target. Under HA, the task only
    /// queues the request. HA ignores a target in maintenance mode, and moves a started guest off a node that is
    /// excluded or, with failback, has a lower priority. On Proxmox VE 9, it also moves guests with positive affinity.
    /// </summary>
    public Task<Upid> MigrateGuestAsync(
        string node,
        ApiGuestType type,
        int vmid,
        MigrationRequest request,
        CancellationToken cancellationToken
    )
    {
        var form = new Form().Add("target", request.Target);
        form =
            type == ApiGuestType.Qemu
                ? form.Add("online", request.Online ? true : null)
                    .Add("with-local-disks", request.WithLocalDisks ? true : null)
                    .Add("targetstorage", request.TargetStorage)
                : form.Add("restart", request.Online ? true : null).Add("target-storage", request.TargetStorage);
        return StartGuestTaskAsync("/migrate", node, type, vmid, form, cancellationToken);
    }

    /// <summary>
    /// Clones the guest, in a task that is listed under the source's ID. The copy is locked with <c>clone</c> (VM) or
    /// <c>create</c> (container). Needs VM.Clone, VM.Allocate on the new ID and Datastore.AllocateSpace.
    /// </summary>
    public Task<Upid> CloneGuestAsync(
        string node,
        ApiGuestType type,
        int vmid,
        CloneRequest request,
        CancellationToken cancellationToken
    ) =>
        StartGuestTaskAsync(
            "/clone",
            node,
            type,
            vmid,
            new Form()
                .Add("newid", request.NewId)
                .Add(type == ApiGuestType.Qemu ? "name" : "hostname", request.Name)
                .Add("target", request.Target)
                .Add("full", request.Full)
                .Add("storage", request.Storage)
                .Add("format", request.Format)
                .Add("pool", request.Pool)
                .Add("snapname", request.Snapshot)
                .Add("description", request.Description),
            cancellationToken
        );

    /// <summary>
    /// Changes settings without a task. Needs VM.Config.* for each setting, and Sys.Modify on <c>/</c> for restricted
    /// tags.
    /// </summary>
    public Task ChangeGuestAsync(
        string node,
        ApiGuestType type,
        int vmid,
        GuestConfigChange change,
        CancellationToken cancellationToken
    ) =>
        WriteAsync(
            HttpMethod.Put,
            GuestPath("/config", node, type, vmid),
            change
                .Other.Aggregate(new Form(), (form, setting) => form.Add(setting.Key, setting.Value))
                .Add("cores", change.Cores)
                .Add("sockets", type == ApiGuestType.Qemu ? change.Sockets : null)
                .Add("memory", change.MemoryMib)
                .Add("swap", type == ApiGuestType.Lxc ? change.SwapMib : null)
                .Add("balloon", type == ApiGuestType.Qemu ? change.BalloonMib : null)
                .Add(type == ApiGuestType.Qemu ? "name" : "hostname", change.Name)
                .Add("tags", change.Tags)
                .Add("description", change.Description)
                .Add("onboot", change.OnBoot)
                .Add("delete", change.Delete.Count == 0 ? null : string.Join(',', change.Delete))
                .Add("digest", change.Digest),
            cancellationToken
        );

    /// <summary>Removes a stale lock from a VM. Proxmox allows this only for root@pam.</summary>
    public Task UnlockVmAsync(string node, int vmid, CancellationToken cancellationToken) =>
        WriteAsync(
            HttpMethod.Put,
            GuestPath("/config", node, ApiGuestType.Qemu, vmid),
            new Form().Add("delete", "lock").Add("skiplock", true),
            cancellationToken
        );

    /// <summary>Grows a disk. Returns null on older Proxmox versions, which resize without a task.</summary>
    public Task<Upid?> GrowDiskAsync(
        string node,
        ApiGuestType type,
        int vmid,
        string disk,
        int addGib,
        CancellationToken cancellationToken
    )
    {
        ArgumentOutOfRangeException.ThrowIfNegativeOrZero(addGib);
        return StartOptionalTaskAsync(
            HttpMethod.Put,
            GuestPath("/resize", node, type, vmid),
            new Form().Add("disk", disk).Add("size", $"+{addGib}G"),
            cancellationToken
        );
    }

    /// <summary>
    /// Creates or restores a guest. A VM is restored from <c>archive</c>, a container from <c>ostemplate</c> with
    /// <c>restore=1</c>. Settings use Proxmox's parameter names.
    /// </summary>
    /// <remarks>
    /// Needs VM.Allocate, Datastore.AllocateSpace, VM.Config.* for each setting, VM.Backup to restore and, from Proxmox
    /// VE 8, SDN.Use on the bridge. On 9, a privileged container needs Sys.Modify on <c>/</c>. A failed restore leaves
    /// a new VM behind. A container's <c>storage</c> defaults to <c>local</c>. Only root@pam can restore bind mounts,
    /// <c>lxc.*</c> settings and unmapped devices.
    /// </remarks>
    public Task<Upid> CreateGuestAsync(
        string node,
        ApiGuestType type,
        int vmid,
        IReadOnlyDictionary<string, string> settings,
        CancellationToken cancellationToken
    )
    {
        var form = new Form().Add("vmid", vmid);
        foreach (var (name, value) in settings)
        {
            form.Add(name, value);
        }

        return StartTaskAsync(
            HttpMethod.Post,
            ApiPath.Create(type == ApiGuestType.Qemu ? "/nodes/{node}/qemu" : "/nodes/{node}/lxc", node),
            form,
            cancellationToken
        );
    }

    private Task<Upid> StartGuestTaskAsync(
        string suffix,
        string node,
        ApiGuestType type,
        int vmid,
        Form form,
        CancellationToken cancellationToken
    ) => StartTaskAsync(HttpMethod.Post, GuestPath(suffix, node, type, vmid), form, cancellationToken);
}
