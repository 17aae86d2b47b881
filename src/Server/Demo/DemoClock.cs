using System.Diagnostics.CodeAnalysis;
using System.Runtime.CompilerServices;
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
            demo.ClockSpeed is 1 && demo.ClockOrigin is null ? TimeProvider.System : CreateScaledClock(demo)
        );
    }

    // A separate method, so that the simulator assembly is only loaded when it is used.
    [MethodImpl(MethodImplOptions.NoInlining)]
    [SuppressMessage(
        "Performance",
        "CA1859",
        Justification = "The concrete return type would load the assembly in the caller."
    )]
    private static TimeProvider CreateScaledClock(DemoOptions demo) =>
        new ScaledTimeProvider(demo.ClockOrigin ?? TimeProvider.System.GetUtcNow(), demo.ClockSpeed);
}
