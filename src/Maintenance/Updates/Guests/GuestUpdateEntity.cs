using Jarvis.Server.Clusters.LongRuns;

namespace Jarvis.Server.Automation.GuestUpdates;

internal sealed class GuestUpdateEntity : RunRecordEntity
{
    public required string AuditId { get; set; }
    public required DateTimeOffset StartedAt { get; set; }

    internal sealed class Configuration() : TableConfiguration<GuestUpdateEntity>("guest_updates");
}
