using System.Text.RegularExpressions;
using Jarvis.Server.Investigation.Diagnosis.Facts;

namespace Jarvis.Server.Investigation.Diagnosis.Rules;

/// <summary>Finds a node that HA fenced or that its watchdog reset.</summary>
internal static partial class FencingRule
{
    public static RuleMatch? Match(Fault fault)
    {
        if (!fault.IsFencingPossible)
        {
            return null;
        }

        var entries = fault.AllJournals.OrderBy(entry => entry.At).ToList();
        var fencing = (
            from entry in entries
            where entry.Program is "pve-ha-crm"
            let match = Fenced().Match(entry.Message)
            where match.Success
            select (Entry: entry, Node: match.Groups["node"].Value, Vmid: match.Groups["vmid"].Value)
        ).ToList();
        // A recovered guest is no longer on the node that failed.
        var node = fencing.Find(line => line.Vmid.Length > 0 && line.Vmid == $"{fault.Guest?.Vmid}").Node
            ?? fault.Node?.Name
            ?? fencing.FirstOrDefault().Node;
        var own = entries.FindAll(entry => entry.Node == node);
        List<JournalEntry> proof =
        [
            .. FindWatchdogReset(own),
            .. fencing.Where(f => f.Node == node).Select(f => f.Entry),
        ];
        if (proof.Count == 0)
        {
            return null;
        }

        var linkLoss = own.FindAll(entry => entry.At <= proof[0].At && LinkLost().IsMatch(entry.Message));
        return new(
            Causes.NodeFenced,
            linkLoss.Count > 0
                ? $"{node} was fenced after it lost its connection to the cluster."
                : $"{node} was fenced because it stopped responding to the cluster.",
            $"Check the power and the corosync links of {node} (corosync-cfgtool -s), and read the end of its "
                + "previous boot (journalctl -b -1 -e). A second corosync link protects against one failed network.",
            [.. RuleMatch.Quote(linkLoss), .. RuleMatch.Quote(proof)]
        )
        {
            Node = node,
        };
    }

    /// <summary>The watchdog's last message often does not reach the disk, so a lost HA lock before a hard reset counts too.</summary>
    private static List<JournalEntry> FindWatchdogReset(List<JournalEntry> journal)
    {
        var expired = journal.FindAll(entry => entry.Program is "watchdog-mux" && Expired().IsMatch(entry.Message));
        var boot = journal.FindLastIndex(entry => entry.Program is JournalEntry.BootSeparator);
        if (expired.Count > 0 || boot < 0)
        {
            return expired;
        }

        var lastMinutes = journal[..boot].FindAll(entry => journal[boot].At - entry.At <= TimeSpan.FromMinutes(2));
        return lastMinutes.Exists(entry => CleanShutdown().IsMatch(entry.Message))
            ? []
            : lastMinutes.FindAll(entry =>
                entry.Program is "pve-ha-lrm" or "pve-ha-crm" or "watchdog-mux" && LockLost().IsMatch(entry.Message)
            );
    }

    [GeneratedRegex(
        @"got agent lock for node '(?<node>[^']+)'|node '(?<node>[^']+)': state changed from '\w+' => 'fence'"
            + @"|recover(?:ing)? service '\w+:(?<vmid>\d+)' (?:from|to previous failed and) fenced node '(?<node>[^']+)'"
    )]
    private static partial Regex Fenced();

    [GeneratedRegex(@"watchdog expired")]
    private static partial Regex Expired();

    [GeneratedRegex(@"lost lock 'ha_|=> lost_(?:agent|manager)_lock|watchdog is about to expire")]
    private static partial Regex LockLost();

    [GeneratedRegex(@"has no active links|node lost quorum|non-primary component|NIC Link is Down|Token has not been")]
    private static partial Regex LinkLost();

    [GeneratedRegex(
        @"System is (?:rebooting|powering down)|Reached target .*(?:Shutdown|Reboot|Power)|Journal stopped"
    )]
    private static partial Regex CleanShutdown();
}
