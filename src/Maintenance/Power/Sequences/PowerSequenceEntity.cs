using Jarvis.Server.Clusters.LongRuns;

namespace Jarvis.Server.Automation.Power.Sequences;

internal sealed class PowerSequenceEntity : RunRecordEntity
{
    internal sealed class Configuration() : TableConfiguration<PowerSequenceEntity>("power_sequences");
}
