using Jarvis.Integrations.Clusters;

namespace Jarvis.Assistant.Chat;

/// <summary>The answer to "help", with names from the user's cluster.</summary>
internal static class HelpText
{
    public static string Create(IReadOnlyList<ClusterView> clusters)
    {
        var guest = clusters.SelectMany(c => c.Guests).FirstOrDefault(g => !g.Missing && !g.Template)?.Name ?? "NAME";
        var node = clusters.SelectMany(c => c.Nodes).FirstOrDefault()?.Name ?? "NODE";
        var storage = clusters.SelectMany(c => c.Storages).FirstOrDefault(s => !s.Missing)?.Name ?? "STORAGE";
        return $"""
            Without a language model I can:
            - report on nodes, guests and storage: “how is {guest}?”, “how full is {storage}?”
            - find the cause of a fault: “what is wrong with {node}?”
            - list and compare: “which containers are stopped?”, “what uses the most memory?”
            - look up backups, snapshots, tasks, events, updates and disks: “which guests have no backup?”
            - start, shut down, reboot, snapshot, back up, migrate, clone and change guests: “snapshot {guest}”
            - schedule an action: “snapshot {guest} every night at 2”
            - reboot, upgrade or drain a node: “upgrade {node}”
            - use smart home devices and cameras: “who is at the door?”
            - report later: “tell me if {guest} goes down”, “every Sunday, tell me what needs attention”
            - save notes and reminders: “remind me in 2 hours to check the backups”

            For anything else, I look for the closest tool, page or manual page. Risky actions wait for your approval.
            """;
    }
}
