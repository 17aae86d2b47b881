using Jarvis.Server.Clusters.LongRuns;

namespace Jarvis.Server.Automation.RollingUpdates;

internal sealed class RollingUpdateEntity : RunRecordEntity
{
    public required DateTimeOffset StartedAt { get; set; }

    internal sealed class Configuration() : TableConfiguration<RollingUpdateEntity>("rolling_updates");
}
