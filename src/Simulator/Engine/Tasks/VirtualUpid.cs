using System.Globalization;

namespace Jarvis.Simulator.Engine;

/// <summary>
/// A Proxmox task ID: node, process ID, process start in jiffies since boot, start time in Unix seconds, type, object
/// ID and user.
/// </summary>
internal readonly record struct VirtualUpid(
    string Node,
    int Pid,
    long PStart,
    long StartTime,
    string Type,
    string Id,
    string User
)
{
    public override string ToString() =>
        string.Create(
            CultureInfo.InvariantCulture,
            $"UPID:{Node}:{Pid:X8}:{PStart:X8}:{StartTime:X8}:{Type}:{Id}:{User}:"
        );

    public static VirtualUpid? Parse(string text)
    {
        var parts = text.Split(':');
        return
            parts.Length == 9
            && parts[0] == "UPID"
            && parts[8].Length == 0
            && parts[1].Length > 0
            && parts[5].Length > 0
            && parts[2].Length == 8
            && int.TryParse(parts[2], NumberStyles.HexNumber, null, out var pid)
            && parts[3].Length is 8 or 9
            && long.TryParse(parts[3], NumberStyles.HexNumber, null, out var pstart)
            && parts[4].Length == 8
            && long.TryParse(parts[4], NumberStyles.HexNumber, null, out var start)
            && parts[7].Length > 0
            ? new VirtualUpid(parts[1], pid, pstart, start, parts[5], parts[6], parts[7])
            : null;
    }
}
