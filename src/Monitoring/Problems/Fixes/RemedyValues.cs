using System.Globalization;
using Jarvis.Integrations.Clusters;

namespace Jarvis.Monitoring.Problems;

/// <summary>The values that the rows of <c>remedies.tsv</c> can insert and test. A flag has an empty value.</summary>
internal static class RemedyValues
{
    private const double Gib = 1L << 30;
    private const long MemoryStepMib = 256;

    /// <summary>Takes a file system from 90% to 72%.</summary>
    private const double DiskGrowth = 0.25;
    private const double MemoryGrowth = 1.5;

    /// <summary>Returns one set of values for each item, or a single one without items.</summary>
    /// <param name="view">Null for a device outside the clusters.</param>
    /// <param name="target">The target of the problem or recommendation.</param>
    /// <param name="items">The parts of the target that it is about.</param>
    /// <param name="extra">Further values.</param>
    public static IEnumerable<IReadOnlyDictionary<string, string>> Create(
        ClusterView? view,
        string target,
        IReadOnlyList<AlertItem> items,
        params IEnumerable<(string Name, string? Value)> extra
    )
    {
        var shared = ForTarget(view, target).Concat(extra).ToList();
        return items.Count == 0
            ? [ToDictionary(shared)]
            : items.Select(item => ToDictionary(shared.Concat(ForItem(item))));
    }

    public static (string Name, string? Value) Flag(string name, bool isSet) => (name, isSet ? "" : null);

    private static Dictionary<string, string> ToDictionary(IEnumerable<(string Name, string? Value)> values) =>
        values
            .Where(entry => entry.Value is not null)
            .DistinctBy(entry => entry.Name)
            .ToDictionary(entry => entry.Name, entry => entry.Value!);

    private static string? Format(double? number) => number?.ToString("0", CultureInfo.InvariantCulture);

    private static (string, string?)[] ForItem(AlertItem item) =>
        [
            ("item", item.Name),
            ("value", item.Value),
            ("disk", item.Disk),
            Flag("path", item.Name.StartsWith('/')),
            (
                "add_gib",
                item.SizeBytes is { } size ? Format(Math.Clamp(Math.Ceiling(size * DiskGrowth / Gib), 1, 1024)) : null
            ),
        ];

    private static (string Name, string? Value)[] ForTarget(ClusterView? view, string target)
    {
        if (target.Split('/', 4) is ["pbs", var server, var part, var name])
        {
            return [("pbs_server", server), ("pbs_part", part), ("pbs_name", name)];
        }

        return ResourceRef.Parse(target) switch
        {
            { NodeName: { } node } => [("node", node), Flag("is_node", true)],
            { Vmid: { } vmid } =>
            [
                ("vmid", Format(vmid)),
                .. ForGuest(view?.Guests.FirstOrDefault(guest => guest.Vmid == vmid)),
            ],
            { StorageId: { } id } when view?.Storages.FirstOrDefault(s => s.Id == id) is { } storage =>
            [
                ("storage", storage.Name),
                ("node", storage.Node ?? storage.QueryNode),
                Flag("thin", StorageTypes.IsThin(storage.Type)),
            ],
            _ => [("backup_storage", FindBackupStorage(view))],
        };
    }

    private static (string, string?)[] ForGuest(GuestView? guest) =>
        guest is null
            ? []
            :
            [
                ("guest", guest.DisplayName),
                ("node", guest.Node),
                Flag(guest.Type is GuestType.Vm ? "vm" : "container", true),
                Flag("running", guest.Status is GuestStatus.Running),
                Flag("stopped", guest.Status is GuestStatus.Stopped),
                Flag("locked", guest.Lock is not null),
                (
                    "more_memory_mib",
                    guest.MaxMemory is { } bytes
                        ? Format(Math.Ceiling((bytes >> 20) * MemoryGrowth / MemoryStepMib) * MemoryStepMib)
                        : null
                ),
            ];

    private static string? FindBackupStorage(ClusterView? view) =>
        BackupStorageChoice
            .GetDefault(
                view?.Storages.Where(s =>
                    s is { Missing: false, Status: StorageStatus.Available } && s.Content.Contains("backup")
                )
                    ?? []
            )
            ?.Name;
}
