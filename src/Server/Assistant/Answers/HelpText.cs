using Jarvis.Server.Clusters.State;

namespace Jarvis.Server.Assistant.Answers;

/// <summary>The answer to "help", with names from the user's cluster.</summary>
internal static class HelpText
{
    public static string Create(IReadOnlyList<ClusterView> clusters) =>
        string.Join(
                '\n',
                "Without a language model I can:",
                FormatLine("report on nodes, guests and storage", "how is {guest}?", "how full is {storage}?"),
                FormatLine("find the cause of a fault", "what is wrong with {node}?"),
                FormatLine("list and compare", "which containers are stopped?", "what uses the most memory?"),
                FormatLine(
                    "look up backups, snapshots, tasks, events, updates and disks",
                    "which guests have no backup?"
                ),
                FormatLine(
                    "start, shut down, reboot, snapshot, back up, migrate, clone and change guests",
                    "snapshot {guest}"
                ),
                FormatLine("schedule an action", "snapshot {guest} every night at 2"),
                FormatLine("reboot, upgrade or drain a node", "upgrade {node}"),
                FormatLine("use smart home devices and cameras", "who is at the door?"),
                FormatLine(
                    "report later",
                    "tell me if {guest} goes down",
                    "every Sunday, tell me what needs attention"
                ),
                FormatLine("save notes and reminders", "remind me in 2 hours to check the backups"),
                "",
                "For anything else, I look for the closest tool, page or manual page. Risky actions wait for your approval."
            )
            .Replace(
                "{guest}",
                clusters.SelectMany(c => c.Guests).FirstOrDefault(g => !g.Missing && !g.Template)?.Name ?? "NAME",
                StringComparison.Ordinal
            )
            .Replace(
                "{node}",
                clusters.SelectMany(c => c.Nodes).FirstOrDefault()?.Name ?? "NODE",
                StringComparison.Ordinal
            )
            .Replace(
                "{storage}",
                clusters.SelectMany(c => c.Storages).FirstOrDefault(s => !s.Missing)?.Name ?? "STORAGE",
                StringComparison.Ordinal
            );

    private static string FormatLine(string ability, params string[] examples) =>
        $"- {ability}: {string.Join(", ", examples.Select(e => $"“{e}”"))}";
}
