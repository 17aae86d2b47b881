using Jarvis.Platform.Core;

namespace Jarvis.Assistant.Chat;

/// <summary>Answers a request to delete a guest with a link to the dialog, because only a user can request that.</summary>
internal static class DeletionLink
{
    public const string Explanation = "I cannot delete guests myself.";

    /// <summary>Tells a model where the dialog is.</summary>
    public const string ModelHint = "Only the user can delete a guest. Link to the dialog: /c/KEY/guest/VMID/delete";

    public static bool Applies(string tool) => tool is "delete_guest" or "destroy_vm" or "destroy_container";

    public static string Describe(IEnumerable<Mention?> mentions)
    {
        var links = mentions
            .Where(mention => mention?.Guest is not null)
            .Select(m => $"[Delete {m!.Guest!.DisplayName}…]({DashboardLinks.DeleteGuest(m.Cluster, m.Guest.Vmid)})")
            .Distinct()
            .ToList();
        return links.Count == 0
            ? $"{Explanation} Choose Delete… in the guest's menu in the dashboard."
            : $"{Explanation} Review and confirm it in the dashboard: {string.Join(", ", links)}";
    }
}
