namespace Jarvis.Server.Investigation.Changes;

/// <summary>Lists what changed on a guest, a node or a whole cluster.</summary>
internal interface IChangeTimeline
{
    /// <summary>
    /// Returns the entries that the current scope may see, newest first. A source that cannot be read is reported in
    /// <see cref="ChangeTimelineResponse.Warnings"/> and does not fail the call.
    /// </summary>
    Task<ChangeTimelineResponse> GetAsync(ChangeQuery query, CancellationToken cancellationToken);
}

/// <summary>
/// <c>Vmid</c> selects a guest, together with the reboots and package upgrades of its node. <c>Node</c> selects a node,
/// together with the migrations and configuration changes of its guests.
/// </summary>
internal sealed record ChangeQuery(
    string Cluster,
    DateTimeOffset Since,
    DateTimeOffset Until,
    int? Vmid = null,
    string? Node = null,
    int Limit = 100
);
