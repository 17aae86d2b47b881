using Jarvis.Proxmox;
using Jarvis.Proxmox.Wire;
using Jarvis.Safety;

namespace Jarvis.Integrations.Clusters;

/// <summary>
/// The read-backs that several tools share. They ask the node and bypass the cache, because the statuses in Proxmox's
/// cluster list lag by up to 10 s. Each throws <see cref="TaskFailedException"/> for a contradiction.
/// </summary>
internal static class ReadBacks
{
    /// <summary>Reads a change back, and ends the current step if the change did not happen.</summary>
    /// <exception cref="TaskFailedException">The read contradicts the change.</exception>
    public static Task RequireAsync(this ToolRun run, Func<CancellationToken, Task<Verification>> read) =>
        run.RequireAsync(null, read);

    /// <summary>The same for a read-back that replaces an earlier one of its subject.</summary>
    public static async Task RequireAsync(
        this ToolRun run,
        string? subject,
        Func<CancellationToken, Task<Verification>> read
    )
    {
        var verification = await run.VerifyAsync(subject, read);
        if (verification.Contradicts())
        {
            throw new TaskFailedException(verification.Describe());
        }
    }

    /// <summary>The subject of the read-backs of a guest's power state, which one run can change several times.</summary>
    public static string GetPowerSubject(GuestHandle handle) => $"power state of {handle.Vmid}";

    /// <summary>The node reports a halted VM as running, with the halt in its QMP status.</summary>
    public static Verification CheckPowerState(GuestHandle handle, LiveGuestStatus status, string expected)
    {
        var state = (HaltReasons.FromStatus(status), status.Status) switch
        {
            ({ } halt, _) => HaltReasons.Describe(halt),
            (_, "running" or "stopped") => status.Status,
            _ => null,
        };
        return state is null
            ? Verification.NotConfirmed($"Proxmox reports no status for {handle.Guest.DisplayName}")
            : Verification.FromRead(state == expected, $"{handle.Guest.DisplayName} is {state}");
    }

    public static Task RequirePowerStateAsync(this ToolRun run, GuestHandle handle, string expected) =>
        run.RequireAsync(async token => CheckPowerState(handle, await handle.ReadStatusAsync(token), expected));

    public static Task RequireSnapshotAsync(this ToolRun run, GuestHandle handle, string name, bool exists) =>
        run.RequireAsync(async token =>
        {
            var guest = handle.Guest.DisplayName;
            return (await handle.ReadSnapshotsAsync(token)).FirstOrDefault(s => s.Name == name) switch
            {
                null => Verification.FromRead(!exists, $"{guest} has no snapshot {name}"),
                { SnapState.Length: > 0 } => Verification.Contradicted($"snapshot {name} of {guest} is incomplete"),
                _ => Verification.FromRead(exists, $"{guest} has snapshot {name}"),
            };
        });

    public static Task RequireOnNodeAsync(this ToolRun run, GuestHandle handle, string node) =>
        run.RequireAsync(async token =>
            await LocateAsync(handle.Client, handle.Vmid, token) is { } row
                ? Verification.FromRead(row.Node == node, $"{handle.Guest.DisplayName} is on {row.Node}")
                : Verification.NotConfirmed($"Proxmox no longer lists {handle.Guest.DisplayName}")
        );

    /// <summary>Reads back a guest that was created, cloned or restored.</summary>
    /// <returns>Its configuration, or null if that could not be read.</returns>
    public static async Task<GuestConfig?> RequireNewGuestAsync(
        this ToolRun run,
        ProxmoxClient client,
        string node,
        int vmid
    )
    {
        GuestConfig? config = null;
        await run.RequireAsync(async token =>
        {
            if (await LocateAsync(client, vmid, token) is not { Node: { } actualNode } row)
            {
                return await client.IsVmidFreeAsync(vmid, token)
                    ? Verification.Contradicted($"guest {vmid} does not exist")
                    : Verification.NotConfirmed($"the API token cannot see guest {vmid}");
            }

            var type = row.Type == "lxc" ? ApiGuestType.Lxc : ApiGuestType.Qemu;
            config = await client.GetGuestConfigNowAsync(actualNode, type, vmid, token);
            var guest = config.Name is { } name ? ResourceRef.FormatGuest(name, vmid) : $"guest {vmid}";
            return config.Lock is "create" or "clone"
                ? Verification.Contradicted($"{guest} is incomplete and still locked")
                : Verification.FromRead(actualNode == node, $"{guest} exists on {actualNode}");
        });
        return config;
    }

    /// <summary>Reads back a file or backup that was added to or deleted from a storage.</summary>
    public static Task RequireVolumeAsync(
        this ToolRun run,
        ProxmoxClient client,
        string node,
        string volume,
        string? content,
        bool exists
    ) =>
        run.RequireAsync(async token =>
        {
            var storage = volume.Split(':')[0];
            var volumes = await client.GetStorageContentNowAsync(node, storage, content, token);
            var isListed = volumes.Any(v => v.VolId == volume);
            var subject = content == "backup" ? "the backup" : "the file";
            return Verification.FromRead(
                isListed == exists,
                $"{storage} {(isListed ? "lists" : "does not list")} {subject}"
            );
        });

    public static Task<LiveGuestStatus> ReadStatusAsync(this GuestHandle handle, CancellationToken cancellationToken) =>
        handle.Client.GetGuestStatusNowAsync(handle.Guest.Node, handle.Type, handle.Vmid, cancellationToken);

    /// <summary>Proxmox returns the configuration with the pending changes applied.</summary>
    public static Task<GuestConfig> ReadConfigAsync(this GuestHandle handle, CancellationToken cancellationToken) =>
        handle.Client.GetGuestConfigNowAsync(handle.Guest.Node, handle.Type, handle.Vmid, cancellationToken);

    public static Task<IReadOnlyList<Snapshot>> ReadSnapshotsAsync(
        this GuestHandle handle,
        CancellationToken cancellationToken
    )
    {
        handle.Client.Forget();
        return handle.Client.GetSnapshotsAsync(handle.Guest.Node, handle.Type, handle.Vmid, cancellationToken);
    }

    /// <summary>Which guests exist, and on which node, is current in the cluster list.</summary>
    public static async Task<ClusterResource?> LocateAsync(
        ProxmoxClient client,
        int vmid,
        CancellationToken cancellationToken
    )
    {
        client.Forget();
        var resources = await client.GetResourcesAsync(TimeSpan.Zero, cancellationToken);
        return resources.FirstOrDefault(row => row.Type is "qemu" or "lxc" && row.VmId == vmid);
    }
}
