using Jarvis.Integrations.Clusters;

namespace Jarvis.Maintenance.Power;

internal sealed class PowerSequenceEntity : RunRecordEntity
{
    internal sealed class Configuration() : TableConfiguration<PowerSequenceEntity>("power_sequences");
}
