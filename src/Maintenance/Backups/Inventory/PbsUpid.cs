using System.Globalization;

namespace Jarvis.Maintenance.Backups;

/// <summary>Reads Proxmox Backup Server task IDs: <c>UPID:NODE:PID:PSTART:TASKID:STARTTIME:TYPE:ID:USER:</c>.</summary>
internal static class PbsUpid
{
    public static DateTimeOffset? GetStartTime(string? upid) =>
        upid?.Split(':') is ["UPID", _, _, _, _, var startTime, ..]
        && uint.TryParse(startTime, NumberStyles.AllowHexSpecifier, CultureInfo.InvariantCulture, out var seconds)
            ? DateTimeOffset.FromUnixTimeSeconds(seconds)
            : null;
}
