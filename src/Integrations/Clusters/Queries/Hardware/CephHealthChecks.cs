using Jarvis.Proxmox.Wire;

namespace Jarvis.Integrations.Clusters;

/// <summary>Describes Ceph's health by the checks that are not muted.</summary>
internal static class CephHealthChecks
{
    private const string Error = "HEALTH_ERR";
    private const int MaxDetails = 5;

    public static ComponentHealth Evaluate(string status, IReadOnlyDictionary<string, CephCheck>? checks)
    {
        var active = checks?.Where(check => check.Value.Muted is not true).ToList() ?? [];
        var summaries = active.Select(check => check.Value.Summary?.Message ?? check.Key);

        // A warning, such as a flag, must not be given as the cause of an error.
        var hasErrors = active.Exists(check => check.Value.Severity is Error);
        return new(string.Join("; ", summaries), status, status is not "HEALTH_OK")
        {
            Messages =
            [
                .. from check in active
                where !hasErrors || check.Value.Severity is Error
                from item in (check.Value.Detail ?? []).Take(MaxDetails).Append(check.Value.Summary)
                select $"{check.Key}: {item?.Message}",
            ],
        };
    }
}
