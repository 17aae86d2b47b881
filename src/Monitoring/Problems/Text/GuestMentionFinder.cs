using System.Globalization;
using System.Text.RegularExpressions;
using Jarvis.Integrations.Clusters;

namespace Jarvis.Monitoring.Problems;

/// <summary>Creates a <see cref="LiveText"/> from a string that names guests as "immich (111)".</summary>
internal static partial class GuestMentionFinder
{
    /// <param name="text">The text.</param>
    /// <param name="isGuest">Tells a guest from words such as "exit code (137)", by the VMID and the whole match.</param>
    public static LiveText Find(string text, Func<int, string, bool> isGuest)
    {
        LiveText found = "";
        var position = 0;
        foreach (Match match in DisplayName().Matches(text))
        {
            var vmid = int.Parse(match.Groups["vmid"].ValueSpan, CultureInfo.InvariantCulture);
            if (isGuest(vmid, match.Value))
            {
                found.AppendLiteral(text[position..match.Index]);
                found.AppendFormatted(LiveText.ForGuest(vmid, GuestProperty.DisplayName, match.Value));
                position = match.Index + match.Length;
            }
        }

        found.AppendLiteral(text[position..]);
        return found;
    }

    /// <summary>Returns an earlier text with the current names of some guests. A scope hides the new names of others.</summary>
    public static string UpdateNames(
        string text,
        LiveCluster? cluster,
        DateTimeOffset writtenAt,
        Func<int, bool> isGuest
    ) =>
        cluster is null
            ? text
            : Find(text, (vmid, _) => isGuest(vmid) && cluster.CanSeeGuest(vmid)).Render(new(cluster, writtenAt)).Text;

    /// <summary>Proxmox calls a VM without a name "VM 111".</summary>
    [GeneratedRegex(@"(?<![\w.-])(?:VM [0-9]+|[\w.-]+) \((?<vmid>[0-9]{3,9})\)")]
    private static partial Regex DisplayName();
}
