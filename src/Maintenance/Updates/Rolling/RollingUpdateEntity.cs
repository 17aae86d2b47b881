using Jarvis.Integrations.Clusters;

namespace Jarvis.Maintenance.Updates;

internal sealed class RollingUpdateEntity : RunRecordEntity
{
    public required DateTimeOffset StartedAt { get; set; }

    internal sealed class Configuration() : TableConfiguration<RollingUpdateEntity>("rolling_updates");
}
