using Jarvis.Integrations.Clusters;

namespace Jarvis.Maintenance.Updates;

internal sealed class GuestUpdateEntity : RunRecordEntity
{
    public required string AuditId { get; set; }
    public required DateTimeOffset StartedAt { get; set; }

    internal sealed class Configuration() : TableConfiguration<GuestUpdateEntity>("guest_updates");
}
