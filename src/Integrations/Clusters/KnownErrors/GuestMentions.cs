using System.Globalization;
using System.Text.RegularExpressions;

namespace Jarvis.Integrations.Clusters;

/// <summary>Finds the guests that a log line names, by their VMID, process, network device or disk.</summary>
internal static partial class GuestMentions
{
    public static bool Names(string line, int vmid)
    {
        var id = vmid.ToString(CultureInfo.InvariantCulture);
        return line.Contains(id, StringComparison.Ordinal)
            && Mention().Matches(line).Any(match => match.Groups["vmid"].Value == id);
    }

    public static bool NamesAny(string line) => Mention().IsMatch(line);

    [GeneratedRegex(
        @"(?:\b(?:VM|CT|[Cc]ontainer|guest) ['""]?|\b(?:vm|ct):|\b(?:vm|subvol|base|lxc)-|\b(?:tap|veth|fwbr|fwln|fwpr)"
            + @"|/lxc(?:\.monitor)?/|container@|cleanup for |lxc-start:? )(?<vmid>[0-9]{3,9})(?![0-9])"
            + @"|\b(?<vmid>[0-9]{3,9})\.(?:scope|conf|fw)\b"
    )]
    private static partial Regex Mention();
}
