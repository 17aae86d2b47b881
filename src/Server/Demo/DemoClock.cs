using Jarvis.Simulator;
using Microsoft.Extensions.DependencyInjection.Extensions;

namespace Jarvis.Server.Demo;

/// <summary>
/// Registers the clock that all features use: the system clock, or a scaled clock for an accelerated demo. Timeouts of
/// external calls always use the system clock.
/// </summary>
internal static class DemoClock
{
    public static void AddClock(this WebApplicationBuilder builder)
    {
        var demo = builder.Configuration.GetSection("Demo").Get<DemoOptions>() ?? new();
        builder.Services.TryAddSingleton(
            demo.ClockSpeed is 1 && demo.ClockOrigin is null
                ? TimeProvider.System
                : new ScaledTimeProvider(demo.ClockOrigin ?? TimeProvider.System.GetUtcNow(), demo.ClockSpeed)
        );
    }
}
