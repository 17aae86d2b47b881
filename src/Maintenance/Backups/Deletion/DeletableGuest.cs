using System.Security.Cryptography;
using System.Text;
using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;
using Jarvis.Proxmox;
using Jarvis.Proxmox.Wire;
using Jarvis.Safety;

namespace Jarvis.Maintenance.Backups;

/// <summary>A guest that Proxmox has just reported as stopped, unlocked and unprotected.</summary>
/// <param name="Config">The configuration.</param>
/// <param name="Snapshots">The names of the snapshots.</param>
/// <param name="Ha">The HA resource, if any.</param>
/// <param name="Stamp">Changes when the guest is edited, started, moved or replaced, but not when it is backed up.</param>
internal sealed record DeletableGuest(GuestConfig Config, IReadOnlyList<string> Snapshots, HaResource? Ha, string Stamp)
{
    private const int MaxTasks = 500;
    private const int StampedTasks = 3;
    private const int MaxNamedClones = 5;

    /// <summary>
    /// A guest that is restored over itself has the same configuration, and so has one that was started and stopped
    /// again. Only these tasks show it.
    /// </summary>
    private static readonly string[] LifecycleTasks =
    [
        "qmcreate",
        "qmdestroy",
        "qmigrate",
        "qmrestore",
        "qmrollback",
        "qmstart",
        "vzcreate",
        "vzdestroy",
        "vzmigrate",
        "vzrestore",
        "vzrollback",
        "vzstart",
    ];

    /// <summary>Reads the guest from its node, bypassing every cache.</summary>
    /// <exception cref="WrongStateException">The guest cannot be deleted in its current state.</exception>
    public static async Task<DeletableGuest> ReadAsync(GuestHandle handle, CancellationToken cancellationToken)
    {
        var snapshots = (await handle.ReadSnapshotsAsync(cancellationToken))
            .Where(snapshot => snapshot.Name != "current")
            .OrderBy(snapshot => snapshot.SnapTime)
            .ThenBy(snapshot => snapshot.Name, StringComparer.Ordinal)
            .Select(snapshot => snapshot.Name)
            .ToList();
        var resources = await handle.Client.GetHaResourcesAsync(TimeSpan.Zero, cancellationToken);
        var ha = resources.FirstOrDefault(resource => resource.Sid == handle.Sid);
        var filter = new TaskFilter { VmId = handle.Vmid, Limit = MaxTasks };
        var tasks = await handle.Client.GetNodeTasksNowAsync(handle.Guest.Node, filter, cancellationToken);
        var status = await handle.ReadStatusAsync(cancellationToken);
        var config = await handle.ReadConfigAsync(cancellationToken);
        if (FindObstacle(config, status, ha, tasks) is { } obstacle)
        {
            throw CreateRefusal(
                handle,
                obstacle,
                config.Protection ? null : GuestLock.GetCause(config.Lock ?? status.Lock)
            );
        }

        string[] facts =
        [
            handle.Guest.Node,
            .. config
                .Settings.Where(setting => setting.Key != "digest")
                .Select(setting =>
                    GuestVolume.IsSlot(setting.Key)
                        ? $"{setting.Key}={ExcludedDisks.Normalize(setting.Key, setting.Value)}"
                        : $"{setting.Key}={setting.Value}"
                )
                .Order(StringComparer.Ordinal),
            .. snapshots,
            .. tasks
                .Select(task => Upid.Parse(task.Upid))
                .Where(task => LifecycleTasks.Contains(task.Type))
                .OrderByDescending(task => task.StartTime)
                .ThenBy(task => task.ToString(), StringComparer.Ordinal)
                .Take(StampedTasks)
                .Select(task => task.ToString()),
        ];
        var stamp = Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(string.Join('\n', facts))));
        return new(config, snapshots, ha, stamp);
    }

    /// <summary>A linked clone reads its template's disks. On LVM-thin it does not, and is not listed with a parent.</summary>
    /// <exception cref="WrongStateException">The guest is a template with linked clones.</exception>
    public async Task RequireNoLinkedClonesAsync(GuestHandle handle, CancellationToken cancellationToken)
    {
        if (!Config.Template)
        {
            return;
        }

        var content = handle.Type is ApiGuestType.Qemu ? "images" : "rootdir";
        var disks = GuestVolume.From(Config).Where(disk => disk is { IsCdrom: false, Storage: not null });
        SortedSet<int> clones = [];
        foreach (var storage in disks.GroupBy(disk => disk.Storage!, disk => disk.Source, StringComparer.Ordinal))
        {
            var volumes = await handle.Client.GetStorageContentNowAsync(
                handle.Guest.Node,
                storage.Key,
                content,
                cancellationToken
            );
            clones.UnionWith(
                volumes.Where(volume => storage.Any(disk => IsBasedOn(volume, disk))).Select(volume => volume.VmId ?? 0)
            );
        }

        clones.Remove(handle.Vmid);
        if (clones.Count > 0)
        {
            var names = clones.Select(vmid => handle.Cluster.Current.Guest(vmid)?.DisplayName ?? "another guest");
            throw CreateRefusal(
                handle,
                "its disks are used by the linked clones "
                    + $"{NameList.Format([.. names.Distinct()], MaxNamedClones)}. Delete those first."
            );
        }
    }

    public static WrongStateException CreateRefusal(GuestHandle handle, string obstacle, CauseCode? cause = null) =>
        new($"Cannot delete {handle.Guest.DisplayName}: {obstacle}") { Obstacle = obstacle, Cause = cause };

    private static bool IsBasedOn(StorageVolume volume, string disk) =>
        volume.Parent == disk || volume.VolId.StartsWith($"{disk}/", StringComparison.Ordinal);

    private static string? FindObstacle(
        GuestConfig config,
        LiveGuestStatus status,
        HaResource? ha,
        IReadOnlyList<ClusterTask> tasks
    )
    {
        if (config.Protection)
        {
            return "its protection is turned on. Turn off Protection under its Options in Proxmox first.";
        }

        if ((config.Lock ?? status.Lock) is { } lockName)
        {
            return lockName == "suspended"
                ? "it is hibernated. Start it, and then shut it down."
                : $"it is locked ({lockName}). Wait for that operation to end, or unlock the guest.";
        }

        if (status.Status != "stopped")
        {
            return "it is not stopped. Shut it down first.";
        }

        if (ha is { State: null or "started" or "enabled" })
        {
            return "HA is about to start it. Shut it down first, which sets its HA state to stopped.";
        }

        // A full clone reads the guest's disks without locking it.
        return tasks.Any(task =>
            task.IsRunning && !Upid.Parse(task.Upid).Type.EndsWith("proxy", StringComparison.Ordinal)
        )
            ? "one of its tasks is still running. Try again when it has ended."
            : null;
    }
}
