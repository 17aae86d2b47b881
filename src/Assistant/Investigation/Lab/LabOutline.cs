using Jarvis.Integrations.Clusters;
using Jarvis.Maintenance.Apps;
using Jarvis.Platform.Core;

namespace Jarvis.Assistant.Investigation;

/// <summary>
/// The short form of the lab record, for a model's prompt. It has no untrusted text, so it does not taint a turn: an app
/// appears only under the name that the catalog gives it.
/// </summary>
internal sealed class LabOutline(AppInventory apps)
{
    private const string Pointer = "get_lab_record has purposes, addresses, apps, backups, dependencies and changes.";
    private const int MaxAppsPerGuest = 3;

    /// <summary>Room for a label, the end of a line and the count of what is left out.</summary>
    private const int LineReserve = 30;

    /// <param name="view">A cluster as the caller may see it.</param>
    /// <param name="maxLength">The maximum length. A longer text loses the apps first, and then single guests.</param>
    public string Describe(ClusterView view, int maxLength) =>
        Describe(view, maxLength, guest => ListKnownApps(view.Key, guest));

    public static string Describe(ClusterView view, int maxLength, Func<GuestView, IEnumerable<string>> listApps)
    {
        var storages = view.Storages.Where(storage => !storage.Missing).Select(DescribeStorage).ToList();
        var head =
            FormatLine("Nodes", [.. view.Nodes.Select(DescribeNode)], "; ", maxLength / 4)
            + FormatLine("Storages", storages, "; ", maxLength / 4);
        var guests = view
            .Guests.Where(guest => !guest.Missing && !guest.Template)
            .OrderBy(guest => guest.Vmid)
            .ToList();
        var room = maxLength - head.Length - Pointer.Length;
        var lines = DescribeByNode(guests, listApps);
        if (lines.Length > room)
        {
            lines = DescribeByNode(guests, _ => []);
        }

        if (lines.Length > room)
        {
            var notRunningFirst = guests.OrderBy(guest => guest.Status is GuestStatus.Running);
            lines = FormatLine("Guests", [.. notRunningFirst.Select(guest => DescribeGuest(guest, []))], ", ", room);
        }

        return ShortText.Cut(head + lines + Pointer, maxLength);
    }

    private static string DescribeByNode(List<GuestView> guests, Func<GuestView, IEnumerable<string>> listApps) =>
        string.Concat(
            from guest in guests
            group DescribeGuest(guest, listApps(guest)) by (guest.Node, guest.Type) into same
            orderby same.Key.Node, same.Key.Type
            select $"{(same.Key.Type is GuestType.Vm ? "VMs" : "Containers")} on {same.Key.Node}: {string.Join(", ", same)}.\n"
        );

    private static string DescribeGuest(GuestView guest, IEnumerable<string> appTitles)
    {
        var status = guest.Status switch
        {
            GuestStatus.Running => null,
            GuestStatus.Paused => HaltReasons.Describe(guest.Halt),
            _ => guest.Status.ToString().ToLowerInvariant(),
        };
        var manager = ManagedBy.Find(guest) is { } name ? $"managed by {name}" : null;
        string?[] facts = [status, manager, .. appTitles];
        var details = string.Join("; ", facts.OfType<string>());
        var label = FormattableString.Invariant($"{guest.Vmid} {guest.Name}");
        return details.Length == 0 ? label : $"{label} ({details})";
    }

    private static string DescribeNode(NodeView node) =>
        node.Status is NodeStatus.Online
            ? $"{node.Name} online, cpu {FormatShare(node.Cpu, 1)}, memory {FormatShare(node.Memory, node.MaxMemory)}"
            : $"{node.Name} {node.Status.ToString().ToUpperInvariant()}";

    private static string DescribeStorage(StorageView storage) =>
        storage.Status is StorageStatus.Available
            ? $"{storage.Id} {FormatShare(storage.Used, storage.Total)} used"
            : $"{storage.Id} {storage.Status.ToString().ToUpperInvariant()}";

    private static string FormatShare(double? used, double? total) =>
        used is null || total is not > 0 ? "unknown" : DisplayFormat.Percent(used / total);

    private static string FormatLine(string label, List<string> items, string separator, int maxLength)
    {
        var length = LineReserve;
        List<string> shown = [.. items.TakeWhile(item => (length += item.Length + separator.Length) <= maxLength)];
        if (shown.Count < items.Count)
        {
            shown.Add(FormattableString.Invariant($"{items.Count - shown.Count} not listed"));
        }

        return $"{label}: {string.Join(separator, shown)}.\n";
    }

    /// <summary>Leaves out an app that the guest's name already states.</summary>
    private IEnumerable<string> ListKnownApps(string cluster, GuestView guest) =>
        (apps.Find(cluster, guest)?.Apps ?? [])
            .Select(AppCatalog.Find)
            .OfType<KnownApp>()
            .Where(app => app != AppCatalog.FindByName(guest.Name))
            .Select(app => app.Title)
            .Distinct(StringComparer.Ordinal)
            .Take(MaxAppsPerGuest);
}
