using Jarvis.Integrations.Clusters;

namespace Jarvis.Assistant.Investigation;

/// <summary>Names who or what requested a shutdown. Proxmox itself does not log the user of its Reboot button.</summary>
internal static class RebootRequesters
{
    /// <summary>A scheduled shutdown begins a minute after its command by default.</summary>
    private static readonly TimeSpan MaxDelay = TimeSpan.FromMinutes(2);

    /// <summary>The most informative line comes first. <c>{user}</c> stands for the user that the line names.</summary>
    private static readonly (LogTag Tag, string Requester)[] Signs =
    [
        (LogTag.ShutdownByTemperature, "its kernel, because of a critical temperature"),
        (LogTag.ShutdownByUps, "the UPS monitor, because of a power failure"),
        (LogTag.ShutdownByPowerButton, "its power button"),
        (LogTag.ShutdownByConsole, "Ctrl+Alt+Del on its console"),
        (LogTag.ShutdownByUnattendedUpgrade, "unattended-upgrades"),
        (LogTag.ShutdownByApiUser, "{user}"),
        (LogTag.ShutdownBySudo, "{user}, with sudo"),
        (LogTag.ShutdownByCron, "a cron job of {user}"),
        (LogTag.ShutdownByProxmox, "a user of the Proxmox web UI or API"),
        (LogTag.ShutdownBySession, "a user in a shell"),
    ];

    public static string Describe(RebootRequest request)
    {
        var purpose = request.Tool switch
        {
            "rolling_update" or "resume_rolling_update" => " during a rolling update",
            "maintain_node" => " during maintenance",
            "upgrade_node" => " after an upgrade",
            _ => "",
        };
        return request.User is null ? $"Jarvis{purpose}" : $"Jarvis{purpose}, for {request.User}";
    }

    /// <summary>Returns the requester and the line that names it, or nulls.</summary>
    public static (string? Requester, JournalEntry? Line) Find(List<JournalEntry> journal, DateTimeOffset shutdownAt)
    {
        var candidates = journal.FindAll(e => e.At >= shutdownAt - MaxDelay && e.At <= shutdownAt.AddSeconds(2));
        foreach (var (tag, requester) in Signs)
        {
            if (candidates.Find(entry => entry.Has(tag)) is { } line)
            {
                return (requester.Replace("{user}", line.Tags.User, StringComparison.Ordinal), line);
            }
        }

        return (null, null);
    }
}
