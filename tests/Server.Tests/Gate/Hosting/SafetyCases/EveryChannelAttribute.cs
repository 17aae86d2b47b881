using System.Reflection;
using Xunit.Sdk;
using Xunit.v3;

namespace Jarvis.Server.Tests.Gate.Hosting;

/// <summary>Runs the test once for each channel, or only for the named channels.</summary>
[AttributeUsage(AttributeTargets.Method)]
internal sealed class EveryChannelAttribute(params string[] channels) : DataAttribute
{
    public override ValueTask<IReadOnlyCollection<ITheoryDataRow>> GetData(
        MethodInfo testMethod,
        DisposalTracker disposalTracker
    ) =>
        ValueTask.FromResult<IReadOnlyCollection<ITheoryDataRow>>([
            .. (channels.Length == 0 ? CallChannel.All : channels).Select(c => new TheoryDataRow<string>(c)),
        ]);

    public override bool SupportsDiscoveryEnumeration() => true;
}
