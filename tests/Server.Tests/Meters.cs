using System.Diagnostics.Metrics;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Server.Tests;

internal static class Meters
{
    /// <summary>Creates a meter factory without listeners.</summary>
    public static IMeterFactory CreateFactory() =>
        new ServiceCollection().AddMetrics().BuildServiceProvider().GetRequiredService<IMeterFactory>();
}
