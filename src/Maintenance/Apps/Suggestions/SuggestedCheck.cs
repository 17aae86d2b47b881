using Jarvis.Monitoring.Problems;

namespace Jarvis.Maintenance.Apps;

/// <summary>A check for a discovered app. To accept it, send its cluster, VMID and settings to <c>POST /api/service-checks</c>.</summary>
public sealed record SuggestedCheck(
    string Cluster,
    int Vmid,
    string GuestName,
    string AppId,
    ServiceCheckSettings Settings
);

/// <summary>The suggested checks. <c>Pending</c> is the number of apps that are still being tested.</summary>
public sealed record SuggestedCheckList(IReadOnlyList<SuggestedCheck> Items, int Pending);
